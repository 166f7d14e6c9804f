import type { TiersLoadTestStats } from '../../../experiments/tiers/crowd.ts'
import { formatChartNumber } from '../../../ui/chart/picture.ts'
import { crowdsOf } from '../crowd/asked.ts'
import { useCrowds } from '../crowd/crowds.ts'
import { percentText } from '../picture/words.ts'
import { useCloud } from '../useCloud.ts'
import { Playing } from './Playing.tsx'
import styles from './panes.module.css'

/** With more shards than this, only the first and the last are labeled. */
const MOST_NAMED = 12

/** Shows the effect of thousands of requests on the caches, the shards and the second tier. */
export function LoadPane() {
  const cloud = useCloud()
  const tally = useCrowds(({ own }) => own.tallies.at(-1))
  return (
    cloud && (
      <section className={styles.pane} aria-label="Load test results">
        <div className={styles.load}>{tally && <Load tally={tally} />}</div>
        <Playing whose="own" crowds={crowdsOf(cloud.scenario, cloud.frame)} label="Run again" />
      </section>
    )
  )
}

function Load({
  tally: { hits, misses, load, databaseReads, sent, answered, incomplete, refused, percentiles_ms },
}: {
  tally: TiersLoadTestStats
}) {
  const asked = hits + misses
  const most = Math.max(...load)
  const figures = [
    { id: 'hitRate', label: 'Hit rate', value: percentText(hits / asked) },
    { id: 'databaseReads', label: 'Disk reads', value: formatChartNumber(databaseReads) },
    { id: 'p99', label: 'p99 latency', value: `${percentiles_ms[98]?.toFixed(0) ?? '–'} ms` },
    { id: 'complete', label: 'Full pages', value: percentText((answered - incomplete) / sent) },
  ]
  return (
    <>
      <dl>
        {figures.map(({ id, label, value }) => (
          <div key={id}>
            <dt>{label}</dt>
            <dd data-figure={id}>{value}</dd>
          </div>
        ))}
      </dl>
      <p>
        The busiest shard received <b>{percentText(most / asked)}</b> of {formatChartNumber(asked)} reads.
        {refused > 0 && ` The index dropped ${formatChartNumber(refused)} lookups because its queue was full.`}
      </p>
      <div className={styles.bars} role="img" aria-label={`Reads per shard: ${load.join(', ')}`}>
        {load.map((one, i) => (
          <span key={i} style={{ height: `${(100 * one) / Math.max(1, most)}%` }}>
            {(load.length <= MOST_NAMED || i === 0 || i === load.length - 1) && <i>{i + 1}</i>}
          </span>
        ))}
      </div>
    </>
  )
}
