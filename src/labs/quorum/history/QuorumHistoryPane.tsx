import { useEffect, useMemo, useState } from 'react'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { findById, idsOfItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { QuorumScenario } from '../../../protocols/quorum/config.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { useView } from '../../../store/view.ts'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import type { QuorumRun } from '../typedRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import { OperationHistoryFigure, useHistoryFigureWidths } from './HistoryFigure.tsx'
import {
  historyOperationsOfKey,
  keysUsedInRecording,
  type OperationOnKey,
  operationStatusAt,
} from './historyOperations.ts'
import { buildOperationHistoryShapes, layOutOperationHistory, selectVisibleOperations } from './historyShapes.ts'
import { describeOperationInHistory, explainHistoryViolation } from './historyText.ts'
import { countOperationBarsThatFit } from './intervalLayout.ts'
import { type KeyLinearizabilityVerdict, linearizabilityVerdictAt } from './keyVerdict.ts'
import { LinearizabilityHeading, linearizabilityStatusOf } from './LinearizabilityHeading.tsx'
import { GoToStepButton, OperationMessagesTable } from './OperationMessages.tsx'
import styles from './QuorumHistoryPane.module.css'

/** Shows the run's operations for each key, and whether they are linearizable. */
export function QuorumHistoryPane() {
  const opened = useQuorumRun()
  return (
    opened && (
      <section className={styles.pane} aria-label="History">
        <Histories opened={opened} />
      </section>
    )
  )
}

function Histories({ opened }: { opened: QuorumRun }) {
  const { recording, frame, cursor } = opened
  const [chosen, setChosen] = useState<string>()
  const keys = keysUsedInRecording(recording)
  if (keys.length === 0) return <p className={styles.none}>This run has no reads or writes.</p>
  const key = keys.find((key) => key === chosen) ?? displayedOperationsAt(frame).key ?? (keys[0] as string)
  const statusOf = (one: string) => linearizabilityStatusOf(linearizabilityVerdictAt(recording, one, cursor))
  const listedKeys = keys.filter((one, i) => i < MAX_LISTED_KEYS || one === key || statusOf(one) === 'violated')
  return (
    <>
      {keys.length > 1 && (
        <div className={styles.keys} role="group" aria-label="Keys">
          {listedKeys.map((item) => (
            <button
              key={item}
              type="button"
              aria-pressed={item === key}
              onClick={() => setChosen(item === chosen ? undefined : item)}
            >
              <InvariantStatusIcon state={statusOf(item)} />
              {truncateLabel(item, 12)}
            </button>
          ))}
        </div>
      )}
      <KeyHistoryView key={key} opened={opened} historyKey={key} />
    </>
  )
}

/** The pane has buttons for this many keys. A further key gets a button only if it is selected or has a violation. */
const MAX_LISTED_KEYS = 16

function KeyHistoryView({ opened, historyKey: key }: { opened: QuorumRun; historyKey: string }) {
  const { recording, length, cursor, scenario } = opened
  const [selection, select] = useState<{ of: QuorumScenario; id: OperationId }>()
  // Keep the selected operation when the user switches branches. Clear it when another scenario opens, because the same
  // id refers to a different operation there.
  const selected = selection?.of === scenario ? selection.id : undefined
  const messagesOf = (id: OperationId) => messagesOfQuorumOperation(recording.frame(recording.length), id)
  const markMessages = useView((view) => view.markMessages)
  // Clear the highlight of an operation's messages when the operations are no longer shown.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new recording has different operations
  useEffect(() => () => markMessages([]), [markMessages, recording])
  const { box, available, widthOf } = useHistoryFigureWidths()
  const all = useMemo(() => (length < 0 ? [] : historyOperationsOfKey(recording, key)), [recording, length, key])
  const verdict = linearizabilityVerdictAt(recording, key, cursor)
  const fit = countOperationBarsThatFit(available)
  const drawn = useMemo(() => selectVisibleOperations(all, verdict, cursor, fit), [all, verdict, cursor, fit])
  const layout = useMemo(() => layOutOperationHistory(drawn, available, widthOf), [drawn, available, widthOf])
  const shapes = buildOperationHistoryShapes(drawn, layout, verdict, cursor, (one, status) =>
    describeOperationInHistory(one, status, recording),
  )
  const one = findById(all, selected)
  return (
    <>
      <div className={styles.verdict} data-linearizable={String(verdict.linearizable)}>
        <LinearizabilityHeading verdict={verdict}>
          {' '}
          {verdict.linearizable === false && (
            <span>
              since step <GoToStepButton step={verdict.since} what="where linearizability is first violated" />
            </span>
          )}
        </LinearizabilityHeading>
        <p>{verdictText(verdict, all)}</p>
      </div>
      <div ref={box}>
        <OperationHistoryFigure
          marks={shapes}
          available={available}
          label={`History of key ${key}`}
          selected={selected}
          onSelect={(id) => select(id === selected ? undefined : { of: scenario, id })}
          onPoint={(id) => markMessages(id === undefined ? [] : idsOfItems(messagesOf(id)))}
        />
      </div>
      {drawn.length < all.length && (
        <p className={styles.none}>
          Showing {drawn.length} of {all.length} operations.
        </p>
      )}
      {one && (
        <OperationMessagesTable
          title={describeOperationInHistory(one, operationStatusAt(one, cursor), recording)}
          messages={messagesOf(one.id)}
          cursor={cursor}
        />
      )}
    </>
  )
}

function verdictText(verdict: KeyLinearizabilityVerdict, operations: readonly OperationOnKey[]): string {
  switch (verdict.linearizable) {
    case true:
      if (verdict.order.length === 0) return 'No operation has completed yet.'
      if (verdict.order.length === 1) return 'A history with only one operation has no ordering conflict.'
      return `If the operations take effect in the numbered order (1 to ${verdict.order.length}), every read returns the latest write.`
    case false:
      return explainHistoryViolation(verdict.violation, operations)
    case null:
      return `The linearizability check stopped without a result after ${formatWithSeparators(verdict.bound)} search states.`
  }
}
