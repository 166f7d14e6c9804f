import { wilsonConfidenceInterval95 } from '../../../experiments/statistics.ts'
import { type MultiTierLoadTestStats, slowRequestProbability } from '../../../experiments/tiers/loadTest.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import { formatProbabilityAsOneInN } from '../../../protocols/tiers/parameters.ts'
import { formatChartNumber } from '../../../ui/formatChartNumber.ts'
import { DataTable } from '../../../ui/stage/TableView.tsx'
import { createTailAtScaleLoadTests } from '../load-test/loadTestConfigs.ts'
import { useLoadTestProgressStore } from '../load-test/loadTestStore.ts'
import { formatPercentOneDecimal } from '../model/text.ts'
import { useWebTiersRun } from '../typedRun.ts'
import { LoadTestControls } from './LoadTestControls.tsx'
import styles from './panes.module.css'

/** Compares the predicted and measured fraction of slow requests, for this scenario and the two published examples. */
export function TailLatencyPane() {
  const run = useWebTiersRun()
  const { own, published } = useLoadTestProgressStore()
  if (run === undefined) return null
  const examples = createTailAtScaleLoadTests(run.scenario.seed)
  const tallies = [own.tallies[0], ...published.tallies]
  const { hits = 1, misses = 0 } = own.tallies[0] ?? {}
  const missed = misses / (hits + misses)
  return (
    <section className={styles.pane} aria-label="Tail latency">
      <DataTable
        caption={`Requests that take ≥ ${SLOW_REPLY_THRESHOLD_ms} ms, without hedging`}
        titles={['k', 'p', 'Predicted', 'Measured']}
        rows={[run.scenario, ...examples].map(({ config }, i) => [
          `${formatChartNumber(config.fanOut)}${i === 0 ? ' (this run)' : ''}`,
          formatProbabilityAsOneInN(config.slow),
          formatPercentOneDecimal(slowRequestProbability(config)),
          formatMeasuredRate(tallies[i]),
        ])}
      />
      <p>
        {missed > 0
          ? `Each of k replies is slow with probability p. The prediction 1 − (1 − p)^k ignores cache misses (here ${formatPercentOneDecimal(missed)} of the reads).`
          : 'Each of k replies is slow with probability p. The prediction 1 − (1 − p)^k ignores crashes and cache misses.'}
      </p>
      <LoadTestControls slot="published" configs={examples} label="Measure k = 100 and 2,000" />
    </section>
  )
}

function formatMeasuredRate(tally: MultiTierLoadTestStats | undefined): string {
  if (!tally?.answered) return '–'
  const [low, high] = wilsonConfidenceInterval95(tally.slow, tally.answered)
  return `${((100 * tally.slow) / tally.answered).toFixed(1)} ± ${formatPercentOneDecimal((high - low) / 2)}`
}
