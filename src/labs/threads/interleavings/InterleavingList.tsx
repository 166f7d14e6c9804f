import { useMemo } from 'react'
import type { InterleavingSummary, OutcomeWithInterleavings } from '../../../engine/checker/interleavings.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { Recorder } from '../../../engine/record/recorder.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { describeThreadsOutcomeFromCode } from '../../../narration/threads/outcomeText.ts'
import { narratedThreadsProtocol } from '../../../narration/threads/protocol.ts'
import { ConfiguredThreadProgram, threadProgramSetupOf } from '../../../protocols/threads/code.ts'
import type { ThreadsScenario } from '../../../protocols/threads/config.ts'
import { useSetViewToggle } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { threadTurnsOf } from '../model/threadsViewModel.ts'
import { rerunWithInterleaving } from '../scheduling.ts'
import type { ThreadsRun } from '../typedRun.ts'
import { useThreadsRun } from '../typedRun.ts'
import styles from './InterleavingList.module.css'
import { ReachableStatesChart } from './ReachableStatesChart.tsx'
import { MAX_THREAD_STATES_TO_EXPLORE, useInterleavingSummary } from './useInterleavingSummary.ts'

const PERCENT = new Intl.NumberFormat('en', { style: 'percent', maximumSignificantDigits: 3 })

function formatLargeCount(count: bigint): string {
  return count < 1e18 ? formatWithSeparators(count) : `about ${Number(count).toExponential(1).replace('e+', ' × 10^')}`
}

/** Lists all interleavings of the threads, grouped by result. */
export function InterleavingList() {
  const opened = useThreadsRun()
  return opened && <InterleavingCounts opened={opened} />
}

function InterleavingCounts({ opened }: { opened: ThreadsRun }) {
  const { all, states } = useInterleavingSummary(opened.scenario)
  const setToggle = useSetViewToggle()
  const isTooLarge = states > MAX_THREAD_STATES_TO_EXPLORE
  return (
    <section className={styles.orders} aria-label="All interleavings" aria-busy={all === undefined && !isTooLarge}>
      {all ? (
        <Results all={all} opened={opened} />
      ) : isTooLarge ? (
        <p>
          This program has more than {formatWithSeparators(MAX_THREAD_STATES_TO_EXPLORE)} states. Use fewer threads or
          rounds, or open “Experiments”, which has a higher limit.
        </p>
      ) : (
        <p className={styles.head}>
          Counting interleavings: {formatWithSeparators(states)} states
          <Button data-aside onClick={() => setToggle('orders', false)}>
            Stop
          </Button>
        </p>
      )}
    </section>
  )
}

function Results({
  all,
  opened: { scenario, recording, frame, cursor },
}: {
  all: InterleavingSummary
  opened: ThreadsRun
}) {
  const turns = threadTurnsOf(recording.steps)
  const taken = namesOfItems(turns.filter(({ step }) => step <= cursor))
  const currentOrder = frame.revealsFuture ? namesOfItems(turns).join() : undefined
  return (
    <>
      <h2>
        {all.count === undefined ? 'Infinitely many interleavings' : `All ${formatLargeCount(all.count)} interleavings`}
        <small>
          {all.count === undefined
            ? `${all.results.length === 0 ? 'all' : 'some'} loop forever (livelock)`
            : !all.results.some(({ isWrong }) => isWrong) && 'all are correct'}
        </small>
      </h2>
      {all.results.map((result) => (
        <div key={result.words} data-result={result.words}>
          <ResultHeader {...result} isListed={all.isListed} />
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

function ResultHeader({
  words: code,
  isWrong,
  count,
  chance = 0,
  orders,
  isListed,
}: OutcomeWithInterleavings & { isListed: boolean }) {
  const outcome = describeThreadsOutcomeFromCode(code)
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
          data-aside
          data-control
          aria-label={`Show an interleaving with this result: ${outcome}`}
          onClick={() => rerunWithInterleaving(orders[0] ?? [])}
        >
          Show example
        </Button>
      )}
    </div>
  )
}

/** Runs an interleaving and returns one tile for each line that it executes. */
function tilesOf(scenario: ThreadsScenario, order: readonly Address[]) {
  const code = ConfiguredThreadProgram.of(threadProgramSetupOf(scenario))
  const recorder = new Recorder(narratedThreadsProtocol, {
    ...scenario,
    actions: order.map((node) => ({ do: 'run', node })),
  })
  while (!recorder.advance(100));
  return threadTurnsOf(recorder.recording.steps).map(({ name, line }) => {
    const verb = line.slice(line.indexOf('.') + 1)
    return { name, verb, thread: code.threads.indexOf(name) % 2 }
  })
}

interface InterleavingRowProps {
  scenario: ThreadsScenario
  order: readonly Address[]
  /** The threads that have run so far, in order. */
  taken: readonly string[]
  isShown: boolean
}

/** Draws one interleaving, with a tile for each line. The row is dimmed once the current run has diverged from it. */
function InterleavingRow({ scenario, order, taken, isShown }: InterleavingRowProps) {
  const tiles = useMemo(() => tilesOf(scenario, order), [scenario, order])
  const isStillPossible = taken.every((name, i) => order[i] === name)
  const description = tiles.map(({ name, verb }) => `${name} ${verb}`).join(', ')
  return (
    <button
      type="button"
      className={`${styles.row} ${isStillPossible ? '' : styles.passed}`}
      aria-pressed={isShown}
      aria-label={description}
      title={description}
      onClick={() => rerunWithInterleaving(order)}
    >
      {tiles.map(({ name, thread }, i) => (
        <i key={i} className={thread === 0 ? styles.first : styles.second}>
          {name}
        </i>
      ))}
    </button>
  )
}
