import { useEffect, useMemo, useRef, useState } from 'react'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { maxIntervalsInWidth } from '../../../scene/intervals.ts'
import type { InvariantStatus } from '../../../scene/invariantStatus.ts'
import type { OpenRun } from '../../../store/opened.ts'
import { useSession } from '../../../store/session.ts'
import { useView } from '../../../store/view.ts'
import { InvariantStatusIcon } from '../../../ui/PropertyIcon.tsx'
import { measureTextWidth } from '../../../ui/timeline/measureText.ts'
import { useFontsLoaded } from '../../../ui/timeline/useFonts.ts'
import { useElementSize } from '../../../ui/useSize.ts'
import { messagesOf } from '../picture/operationMessages.ts'
import { shownOf } from '../picture/shown.ts'
import { cut } from '../words.ts'
import { HistoryFigure, NAMES } from './HistoryFigure.tsx'
import styles from './HistoryPane.module.css'
import { drawnOperations, historyLayout, historyMarks } from './marks.ts'
import { OperationMessages, ToStep } from './OperationMessages.tsx'
import { type HistoryOperation, keysOf, operationsOf, standingOf } from './operations.ts'
import { type KeyVerdict, verdictOf } from './verdict.ts'
import { intervalText, whyText } from './words.ts'

/** Shows the run's operations for each key, and whether they are linearizable. */
export function HistoryPane() {
  const opened = useSession((session) => session.opened)
  if (opened === undefined) return null
  return <Histories opened={opened} />
}

function Histories({ opened }: { opened: OpenRun }) {
  const { recording, length, frame, cursor } = opened
  const [chosen, setChosen] = useState<string>()
  // Recomputed when the recording grows, not at every step.
  const keys = useMemo(() => (length < 0 ? [] : keysOf(recording)), [recording, length])
  if (keys.length === 0) {
    return (
      <section className={styles.pane} aria-label="History">
        <p className={styles.none}>This run has no reads or writes.</p>
      </section>
    )
  }
  const key = keys.find((one) => one === chosen) ?? shownOf(frame).key ?? (keys[0] as string)
  const isViolated = (one: string) => verdictOf(recording, one, cursor).linearizable === false
  return (
    <section className={styles.pane} aria-label="History">
      {keys.length > 1 && (
        <div className={styles.keys} role="group" aria-label="Keys">
          {listed(keys, key, isViolated).map((one) => (
            <button
              key={one}
              type="button"
              aria-pressed={one === key}
              onClick={() => setChosen(one === chosen ? undefined : one)}
            >
              <InvariantStatusIcon state={stateOf(verdictOf(recording, one, cursor))} />
              {cut(one, 12)}
            </button>
          ))}
        </div>
      )}
      <OfKey key={key} opened={opened} historyKey={key} />
    </section>
  )
}

/** Further keys are listed only if they are selected or have a violation. */
const MOST_KEYS = 16

function listed(keys: readonly string[], shown: string, isViolated: (key: string) => boolean): string[] {
  return keys.filter((one, i) => i < MOST_KEYS || one === shown || isViolated(one))
}

/** The font of the label above an interval, and the label's horizontal padding. */
const FONT = '600 13px "JetBrains Mono"'
const AROUND = 10

function OfKey({ opened, historyKey: key }: { opened: OpenRun; historyKey: string }) {
  const { recording, length, cursor, scenario } = opened
  const [selection, select] = useState<{ of: Scenario; id: OperationId }>()
  // An operation id stays valid across branches, but not across scenarios.
  const selected = selection?.of === scenario ? selection.id : undefined
  const point = usePointing(opened)
  const box = useRef<HTMLDivElement>(null)
  const available = Math.max(0, (useElementSize(box)?.width ?? 0) - NAMES)
  const fontsReady = useFontsLoaded()
  const all = useMemo(() => (length < 0 ? [] : operationsOf(recording, key)), [recording, length, key])
  const verdict = verdictOf(recording, key, cursor)
  const fit = maxIntervalsInWidth(available)
  const drawn = useMemo(() => drawnOperations(all, verdict, cursor, fit), [all, verdict, cursor, fit])
  const layout = useMemo(
    () => historyLayout(drawn, available, (words) => measureTextWidth(words, FONT, fontsReady) + AROUND),
    [drawn, available, fontsReady],
  )
  const marks = historyMarks(drawn, layout, verdict, cursor, (one, standing) => intervalText(one, standing, recording))
  const one = all.find(({ id }) => id === selected)
  return (
    <>
      <Verdict verdict={verdict} operations={all} />
      <div ref={box}>
        <HistoryFigure
          marks={marks}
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
        <OperationMessages
          title={intervalText(one, standingOf(one, cursor), recording)}
          messages={messagesOf(recording.frame(recording.length), one.id)}
          cursor={cursor}
        />
      )}
    </>
  )
}

/** Highlights the messages of the hovered operation on the stage and the timeline. */
function usePointing({ recording }: OpenRun): (id: OperationId | undefined) => void {
  const mark = useView((view) => view.markMessages)
  // Clear the highlight when the operations are no longer shown.
  // biome-ignore lint/correctness/useExhaustiveDependencies: with the recording its operations go
  useEffect(() => () => mark([]), [mark, recording])
  return (id) => {
    const end = recording.frame(recording.length)
    mark(id === undefined ? [] : messagesOf(end, id).map((record) => record.id))
  }
}

function stateOf({ linearizable }: KeyVerdict): InvariantStatus {
  return linearizable === null ? 'pending' : linearizable ? 'holds' : 'violated'
}

function Verdict({ verdict, operations }: { verdict: KeyVerdict; operations: readonly HistoryOperation[] }) {
  return (
    <div className={styles.verdict} data-linearizable={String(verdict.linearizable)}>
      <h2>
        <InvariantStatusIcon state={stateOf(verdict)} />
        {verdict.linearizable === null ? 'Undecided' : verdict.linearizable ? 'Linearizable' : 'Not linearizable'}{' '}
        {verdict.linearizable === false && (
          <span>
            since step <ToStep step={verdict.since} what="where linearizability is first violated" />
          </span>
        )}
      </h2>
      <p>{verdictText(verdict, operations)}</p>
    </div>
  )
}

function verdictText(verdict: KeyVerdict, operations: readonly HistoryOperation[]): string {
  switch (verdict.linearizable) {
    case true:
      return orderText(verdict.order.length)
    case false:
      return whyText(verdict.violation, operations)
    case null:
      return `The linearizability check stopped without a result after ${verdict.bound.toLocaleString('en')} search states.`
  }
}

function orderText(count: number): string {
  if (count === 0) return 'No operation has completed yet.'
  if (count === 1) return 'A history with only one operation has no ordering conflict.'
  return `If the operations take effect in the numbered order (1 to ${count}), every read returns the latest write.`
}
