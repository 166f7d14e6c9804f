import { useEffect, useMemo, useState } from 'react'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { InvariantStatus } from '../../../scene/invariantStatus.ts'
import { useView } from '../../../store/view.ts'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import type { QuorumRun, QuorumScenario } from '../typedRun.ts'
import { useQuorumRun } from '../typedRun.ts'
import { OperationHistoryFigure, useHistoryFigureWidths } from './HistoryFigure.tsx'
import {
  historyOperationsOfKey,
  keysUsedInRecording,
  type OperationOnKey,
  operationStatusAt,
} from './historyOperations.ts'
import { buildKeyHistoryShapes, layOutKeyHistory, selectVisibleOperations } from './historyShapes.ts'
import { describeHistoryInterval, explainHistoryViolation } from './historyText.ts'
import { maxIntervalsInWidth } from './intervalLayout.ts'
import { type KeyLinearizabilityVerdict, linearizabilityVerdictAt } from './keyVerdict.ts'
import { GoToStepButton, OperationMessagesTable } from './OperationMessages.tsx'
import styles from './QuorumHistoryPane.module.css'

/** Shows the run's operations for each key, and whether they are linearizable. */
export function QuorumHistoryPane() {
  const opened = useQuorumRun()
  if (opened === undefined) return null
  return <Histories opened={opened} />
}

function Histories({ opened }: { opened: QuorumRun }) {
  const { recording, length, frame, cursor } = opened
  const [chosen, setChosen] = useState<string>()
  // Recomputed when the recording grows, not at every step.
  const keys = useMemo(() => (length < 0 ? [] : keysUsedInRecording(recording)), [recording, length])
  if (keys.length === 0) {
    return (
      <section className={styles.pane} aria-label="History">
        <p className={styles.none}>This run has no reads or writes.</p>
      </section>
    )
  }
  const key = keys.find((key) => key === chosen) ?? displayedOperationsAt(frame).key ?? (keys[0] as string)
  const isViolated = (one: string) => linearizabilityVerdictAt(recording, one, cursor).linearizable === false
  return (
    <section className={styles.pane} aria-label="History">
      {keys.length > 1 && (
        <div className={styles.keys} role="group" aria-label="Keys">
          {listedKeys(keys, key, isViolated).map((item) => (
            <button
              key={item}
              type="button"
              aria-pressed={item === key}
              onClick={() => setChosen(item === chosen ? undefined : item)}
            >
              <InvariantStatusIcon state={invariantStatusOf(linearizabilityVerdictAt(recording, item, cursor))} />
              {truncateLabel(item, 12)}
            </button>
          ))}
        </div>
      )}
      <KeyHistoryView key={key} opened={opened} historyKey={key} />
    </section>
  )
}

/** Further keys are listed only if they are selected or have a violation. */
const MAX_LISTED_KEYS = 16

function listedKeys(keys: readonly string[], shown: string, isViolated: (key: string) => boolean): string[] {
  return keys.filter((one, i) => i < MAX_LISTED_KEYS || one === shown || isViolated(one))
}

function KeyHistoryView({ opened, historyKey: key }: { opened: QuorumRun; historyKey: string }) {
  const { recording, length, cursor, scenario } = opened
  const [selection, select] = useState<{ of: QuorumScenario; id: OperationId }>()
  // An operation id stays valid across branches, but not across scenarios.
  const selected = selection?.of === scenario ? selection.id : undefined
  const point = useMessageHighlight(opened)
  const { box, available, widthOf } = useHistoryFigureWidths()
  const all = useMemo(() => (length < 0 ? [] : historyOperationsOfKey(recording, key)), [recording, length, key])
  const verdict = linearizabilityVerdictAt(recording, key, cursor)
  const fit = maxIntervalsInWidth(available)
  const drawn = useMemo(() => selectVisibleOperations(all, verdict, cursor, fit), [all, verdict, cursor, fit])
  const layout = useMemo(() => layOutKeyHistory(drawn, available, widthOf), [drawn, available, widthOf])
  const shapes = buildKeyHistoryShapes(drawn, layout, verdict, cursor, (one, status) =>
    describeHistoryInterval(one, status, recording),
  )
  const one = all.find(({ id }) => id === selected)
  return (
    <>
      <VerdictSummary verdict={verdict} operations={all} />
      <div ref={box}>
        <OperationHistoryFigure
          marks={shapes}
          available={available}
          label={`History of key ${key}`}
          selected={selected}
          onSelect={(id) => select(id === selected ? undefined : { of: scenario, id })}
          onPoint={point}
        />
      </div>
      {drawn.length < all.length && (
        <p className={styles.none}>
          Showing {drawn.length} of {all.length} operations.
        </p>
      )}
      {one && (
        <OperationMessagesTable
          title={describeHistoryInterval(one, operationStatusAt(one, cursor), recording)}
          messages={messagesOfQuorumOperation(recording.frame(recording.length), one.id)}
          cursor={cursor}
        />
      )}
    </>
  )
}

/** Highlights the messages of the hovered operation on the stage and the timeline. */
function useMessageHighlight({ recording }: QuorumRun): (id: OperationId | undefined) => void {
  const mark = useView((view) => view.markMessages)
  // Clear the highlight when the operations are no longer shown.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new recording has different operations
  useEffect(() => () => mark([]), [mark, recording])
  return (id) => {
    const end = recording.frame(recording.length)
    mark(id === undefined ? [] : messagesOfQuorumOperation(end, id).map((record) => record.id))
  }
}

function invariantStatusOf({ linearizable }: KeyLinearizabilityVerdict): InvariantStatus {
  return linearizable === null ? 'pending' : linearizable ? 'holds' : 'violated'
}

interface VerdictSummaryProps {
  verdict: KeyLinearizabilityVerdict
  operations: readonly OperationOnKey[]
}

function VerdictSummary({ verdict, operations }: VerdictSummaryProps) {
  return (
    <div className={styles.verdict} data-linearizable={String(verdict.linearizable)}>
      <h2>
        <InvariantStatusIcon state={invariantStatusOf(verdict)} />
        {verdict.linearizable === null ? 'Undecided' : verdict.linearizable ? 'Linearizable' : 'Not linearizable'}{' '}
        {verdict.linearizable === false && (
          <span>
            since step <GoToStepButton step={verdict.since} what="where linearizability is first violated" />
          </span>
        )}
      </h2>
      <p>{verdictText(verdict, operations)}</p>
    </div>
  )
}

function verdictText(verdict: KeyLinearizabilityVerdict, operations: readonly OperationOnKey[]): string {
  switch (verdict.linearizable) {
    case true:
      return orderText(verdict.order.length)
    case false:
      return explainHistoryViolation(verdict.violation, operations)
    case null:
      return `The linearizability check stopped without a result after ${verdict.bound.toLocaleString('en')} search states.`
  }
}

function orderText(count: number): string {
  if (count === 0) return 'No operation has completed yet.'
  if (count === 1) return 'A history with only one operation has no ordering conflict.'
  return `If the operations take effect in the numbered order (1 to ${count}), every read returns the latest write.`
}
