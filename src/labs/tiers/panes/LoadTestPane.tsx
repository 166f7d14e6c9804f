import type { MultiTierLoadTestStats } from '../../../experiments/tiers/loadTest.ts'
import { formatChartNumber } from '../../../ui/formatChartNumber.ts'
import { createLoadTestConfigs } from '../load-test/loadTestConfigs.ts'
import { useLoadTestProgressStore } from '../load-test/loadTestStore.ts'
import { formatPercentOneDecimal } from '../model/text.ts'
import { useWebTiersRun } from '../typedRun.ts'
import { LoadTestControls } from './LoadTestControls.tsx'
import styles from './panes.module.css'

/** With more shards than this, only the first and the last are labeled. */
const MAX_LABELED_SHARDS = 12

/** Shows the effect of thousands of requests on the caches, the shards and the second tier. */
export function LoadTestPane() {
  const run = useWebTiersRun()
  const tally = useLoadTestProgressStore(({ own }) => own.tallies.at(-1))
  return (
    run && (
      <section className={styles.pane} aria-label="Load test results">
        <div className={styles.load}>{tally && <LoadTestResults tally={tally} />}</div>
        <LoadTestControls slot="own" configs={createLoadTestConfigs(run.scenario, run.frame)} label="Run again" />
      </section>
    )
  )
}

function LoadTestResults({ tally }: { tally: MultiTierLoadTestStats }) {
  const { hits, misses, load, databaseReads, sent, answered, incomplete, refused, percentiles_ms } = tally
  const totalReads = hits + misses
  const maxLoad = Math.max(...load)
  const figure = (id: string, label: string, value: string) => (
    <div>
      <dt>{label}</dt>
      <dd data-figure={id}>{value}</dd>
    </div>
  )
  return (
    <>
      <dl>
        {figure('hitRate', 'Hit rate', formatPercentOneDecimal(hits / totalReads))}
        {figure('databaseReads', 'Disk reads', formatChartNumber(databaseReads))}
        {figure('p99', 'p99 latency', `${percentiles_ms[98]?.toFixed(0) ?? '–'} ms`)}
        {figure('complete', 'Full pages', formatPercentOneDecimal((answered - incomplete) / sent))}
      </dl>
      <p>
        The busiest shard received <b>{formatPercentOneDecimal(maxLoad / totalReads)}</b> of{' '}
        {formatChartNumber(totalReads)} reads.
        {refused > 0 && ` The index dropped ${formatChartNumber(refused)} lookups because its queue was full.`}
      </p>
      <div className={styles.bars} role="img" aria-label={`Reads per shard: ${load.join(', ')}`}>
        {load.map((one, i) => (
          <span key={i} style={{ height: `${(100 * one) / Math.max(1, maxLoad)}%` }}>
            {(load.length <= MAX_LABELED_SHARDS || i === 0 || i === load.length - 1) && <i>{i + 1}</i>}
          </span>
        ))}
      </div>
    </>
  )
}
