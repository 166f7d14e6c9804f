import type { InterleavingGroup, InterleavingSummary } from '../../../engine/checker/interleavings.ts'
import { formatThreadsOutcome } from '../../../protocols/threads/outcomeText.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { scheduledThreadStepsOf } from '../model/threadsViewModel.ts'
import { applyInterleaving } from '../scheduling.ts'
import styles from './InterleavingList.module.css'
import { InterleavingRow } from './InterleavingRow.tsx'
import { ReachableStatesChart } from './ReachableStatesChart.tsx'
import { MAX_THREAD_STATES_TO_EXPLORE, useInterleavings } from './useInterleavings.ts'

const PERCENT = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 3 })

function formatLargeCount(count: bigint): string {
  return count < 1e18 ? count.toLocaleString('en') : `about ${Number(count).toExponential(1).replace('e+', ' × 10^')}`
}

/** Lists all interleavings of the threads, grouped by result. */
export function InterleavingList() {
  const opened = useSession((session) => session.opened)
  return opened?.scenario.lab === 'threads' && <InterleavingCounts opened={opened} />
}

function InterleavingCounts({ opened }: { opened: LoadedRun }) {
  const { all, states } = useInterleavings(opened.scenario)
  const isTooLarge = states > MAX_THREAD_STATES_TO_EXPLORE
  return (
    <section className={styles.orders} aria-label="All interleavings" aria-busy={all === undefined && !isTooLarge}>
      {all ? (
        <Results all={all} opened={opened} />
      ) : isTooLarge ? (
        <p>
          This program has more than {MAX_THREAD_STATES_TO_EXPLORE.toLocaleString('en')} states. Use fewer threads or
          rounds, or open “Experiments”, which has a higher limit.
        </p>
      ) : (
        <p className={styles.head}>
          Counting interleavings: {states.toLocaleString('en')} states
          <Button onClick={() => useView.getState().setLayer('orders', false)}>Stop</Button>
        </p>
      )}
    </section>
  )
}

interface ResultsProps {
  all: InterleavingSummary
  opened: LoadedRun
}

function Results({ all, opened: { scenario, recording, frame, cursor } }: ResultsProps) {
  const turns = scheduledThreadStepsOf(recording.steps)
  const taken = turns.filter(({ step }) => step <= cursor).map(({ name }) => name)
  const currentOrder = frame.revealsFuture ? turns.map(({ name }) => name).join() : undefined
  return (
    <>
      <h2>
        {all.count === undefined ? 'Infinitely many interleavings' : `All ${formatLargeCount(all.count)} interleavings`}
        <small>
          {all.count === undefined
            ? `${all.results.length === 0 ? 'all' : 'some'} loop forever (livelock)`
            : all.results.some(({ isWrong }) => isWrong)
              ? ''
              : 'all are correct'}
        </small>
      </h2>
      {all.results.map((result) => (
        <div key={result.words} data-result={result.words}>
          <ResultHeader result={result} isListed={all.isListed} />
          {all.isListed && (
            <div className={styles.rows}>
              {result.orders.map((order) => (
                <InterleavingRow
                  key={order.join()}
                  scenario={scenario}
                  order={order}
                  taken={taken}
                  isShown={order.join() === currentOrder}
                />
              ))}
            </div>
          )}
        </div>
      ))}
      {!all.isListed && all.count !== undefined && all.results.length > 1 && (
        <p>With a random scheduler, some interleavings are more likely than others.</p>
      )}
      {!all.isListed && <ReachableStatesChart all={all} />}
    </>
  )
}

interface ResultHeaderProps {
  result: InterleavingGroup
  isListed: boolean
}

function ResultHeader({ result: { words: code, isWrong, count, chance = 0, orders }, isListed }: ResultHeaderProps) {
  const outcome = formatThreadsOutcome(code)
  return (
    <div className={styles.head}>
      <p className={isListed ? '' : styles.stacked}>
        <b className={isWrong ? styles.wrong : ''}>
          {isWrong ? '✕' : '✓'} {outcome}
        </b>{' '}
        {count !== undefined && (
          <span title="This probability assumes that every ready thread has the same chance to run next">
            in {formatLargeCount(count)} {count === 1n ? 'interleaving' : 'interleavings'}
            {!isListed && `; probability\u00a0${PERCENT.format(chance)}`}
          </span>
        )}
      </p>
      {!isListed && (
        <Button
          data-control
          aria-label={`Show an interleaving with this result: ${outcome}`}
          onClick={() => applyInterleaving(orders[0] ?? [])}
        >
          Show example
        </Button>
      )}
    </div>
  )
}
