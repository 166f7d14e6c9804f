import { useMemo, useState } from 'react'
import { formatCountWithSeparators, formatWithSeparators } from '../../../../engine/text/plural.ts'
import { truncateLabel } from '../../../../scene/graphics/fitText.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { OperationHistoryFigure, useHistoryFigureWidths } from '../../history/HistoryFigure.tsx'
import { layOutOperationHistory, selectVisibleOperations } from '../../history/historyShapes.ts'
import { countOperationBarsThatFit } from '../../history/intervalLayout.ts'
import { getViolatingOperationIds } from '../../history/keyVerdict.ts'
import { LinearizabilityHeading } from '../../history/LinearizabilityHeading.tsx'
import type { LinearizabilityCheckResult } from './checkUserHistory.ts'
import styles from './LinearizabilityCheckPage.module.css'
import { useLinearizabilityCheck } from './useLinearizabilityCheck.ts'
import type { UserSuppliedOperationHistory } from './userHistoryUrl.ts'
import {
  buildUserHistoryShapes,
  describeUserOperation,
  explainWhyKeyNotLinearizable,
  type KeyHistoryWithVerdict,
} from './userOperations.ts'

/** Checks a user's history, and shows the verdict and a figure for the selected key. */
export function UserHistoryVerdictPanel({ own }: { own: UserSuppliedOperationHistory }) {
  const { checkState, cancel, retry } = useLinearizabilityCheck(own)
  const [chosen, choose] = useState(0)
  switch (checkState.kind) {
    case 'working':
      return (
        <section className={styles.working}>
          <p role="status">Checking {own.name}…</p>
          <progress max={1} value={checkState.share} aria-label="Progress of the check" />
          <Button onClick={cancel}>Cancel</Button>
        </section>
      )
    case 'cancelled':
      return (
        <section className={styles.working}>
          <p role="status">The check of {own.name} was canceled.</p>
          <Button onClick={retry}>Check again</Button>
        </section>
      )
    case 'failed':
      return (
        <section role="alert">
          <h2>Cannot check {own.name}</h2>
          <p>{checkState.why}.</p>
        </section>
      )
    case 'refused':
      return (
        <section role="alert">
          <h2>{own.name} is not a valid history</h2>
          {checkState.lines.map((line) => (
            <p key={line}>{line}</p>
          ))}
          {checkState.more > 0 && <p>… and {checkState.more} more</p>}
        </section>
      )
  }
  const { histories } = checkState
  const history = histories[chosen]
  if (history === undefined) return <p className={styles.narration}>{own.name} has no operations.</p>
  return (
    <>
      <VerdictSummary name={own.name} {...checkState} />
      {histories.length > 1 && (
        <label className={styles.initial}>
          <span>Key</span>
          <select value={chosen} onChange={(event) => choose(Number(event.target.value))}>
            {histories.map(({ key, verdict }, i) => (
              <option key={key} value={i}>
                {truncateLabel(key, 40)}
                {verdict.linearizable === false ? ': not linearizable' : verdict.linearizable ? '' : ': undecided'}
              </option>
            ))}
          </select>
        </label>
      )}
      <KeyHistoryView key={chosen} history={history} />
    </>
  )
}

function VerdictSummary({ name, count, histories }: LinearizabilityCheckResult & { kind: 'judged'; name: string }) {
  // The keys are sorted by verdict, the worst first.
  const { verdict: worst } = histories[0] as KeyHistoryWithVerdict
  const broken = histories.filter(({ verdict }) => verdict.linearizable === false).length
  const keys = histories.length === 1 ? '' : ` on ${formatWithSeparators(histories.length)} keys`
  return (
    <section className={styles.verdict} data-linearizable={String(worst.linearizable)} aria-live="polite">
      <LinearizabilityHeading verdict={worst} />
      <p>
        {name}: {formatCountWithSeparators(count, 'operation')}
        {keys}
        {broken > 0 && histories.length > 1 && `. Keys that are not linearizable: ${formatWithSeparators(broken)}`}
      </p>
    </section>
  )
}

/** The number of operations that the Earlier and Later buttons move by. */
const PAGE_SIZE = 40

function KeyHistoryView({ history }: { history: KeyHistoryWithVerdict }) {
  const { key, operations, verdict } = history
  const broken = verdict.linearizable === false ? operations.findLastIndex(({ call }) => call <= verdict.since) : 0
  const [at, goTo] = useState(broken)
  const [selected, select] = useState<number>()
  const { box, available, widthOf } = useHistoryFigureWidths()
  const shapes = useMemo(() => {
    const drawn = selectVisibleOperations(
      operations,
      verdict,
      operations[at]?.call ?? 0,
      countOperationBarsThatFit(available),
    )
    const layout = layOutOperationHistory(drawn, available, widthOf)
    return buildUserHistoryShapes(drawn, layout, verdict)
  }, [operations, verdict, at, available, widthOf])
  const listed = getViolatingOperationIds(verdict)
  if (selected !== undefined) listed.add(selected)
  return (
    <section aria-label={`History of ${key}`}>
      <p className={styles.narration}>
        {verdict.linearizable === false
          ? explainWhyKeyNotLinearizable(history)
          : verdict.linearizable
            ? 'If the operations take effect in the numbered order, every read returns the latest write.'
            : `The check stopped without a result after ${formatWithSeparators(verdict.bound)} search states. The command-line tool has a higher limit.`}
      </p>
      <div ref={box} className={styles.figure}>
        <OperationHistoryFigure
          marks={shapes}
          available={available}
          label={`History of ${key}`}
          selected={selected}
          onSelect={(id) => select(id === selected ? undefined : id)}
        />
      </div>
      {shapes.operations.length < operations.length && (
        <div className={styles.buttons}>
          <span>
            Showing {shapes.operations.length} of {formatWithSeparators(operations.length)} operations.
          </span>
          <Button disabled={at === 0} onClick={() => goTo(Math.max(0, at - PAGE_SIZE))}>
            Earlier
          </Button>
          <Button
            disabled={at >= operations.length - 1}
            onClick={() => goTo(Math.min(operations.length - 1, at + PAGE_SIZE))}
          >
            Later
          </Button>
        </div>
      )}
      <ul className={styles.list}>
        {operations
          .filter(({ id }) => listed.has(id))
          .map((operation) => (
            <li key={operation.id} data-line={operation.source.line}>
              {describeUserOperation(operation)}
            </li>
          ))}
      </ul>
    </section>
  )
}
