import type { ReplicaCountAndQuorumSizes } from '../../../../experiments/quorum/wars.ts'
import type { QuorumScenario } from '../../../../protocols/quorum/config.ts'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { buildReadFreshnessChart, buildReadLatencyChart } from './charts.ts'
import { createStalenessExperimentLink, quorumMessageLatenciesOf } from './delays.ts'
import styles from './LatencyAndFreshnessCharts.module.css'
import { useLatencyAndFreshnessCurves } from './useLatencyAndFreshnessCurves.ts'

const HEIGHT_px = 80

/** Two small charts for the sidebar that show read latency and freshness with the scenario's delays. */
export function LatencyAndFreshnessCharts({ config, network }: QuorumScenario) {
  const { n, w, r } = config
  const legs = quorumMessageLatenciesOf(config, network)
  const result = useLatencyAndFreshnessCurves({ n, w, r, legs })
  const { href, exact } = createStalenessExperimentLink(config, legs)
  return (
    <section className={styles.plots} aria-label="Read latency and freshness over time">
      <div className={styles.pair} data-plots={result === undefined ? 'empty' : sizesOf(result.asked)}>
        <figure>
          <figcaption>
            <b>Reads done</b> within t ms
          </figcaption>
          <InteractiveChart chart={buildReadLatencyChart(result)} height={HEIGHT_px} small />
        </figure>
        <figure>
          <figcaption>
            <b>Fresh reads</b> t ms after a write
          </figcaption>
          <InteractiveChart chart={buildReadFreshnessChart(result)} height={HEIGHT_px} small />
        </figure>
      </div>
      <p className={styles.note}>
        Assumes no failures. <a href={href}>Open in Experiments</a>
        {!exact && ' (with exponential delays)'}
      </p>
    </section>
  )
}

/** Identifies the plotted sizes in a data attribute, for automated tools. */
const sizesOf = ({ n, w, r }: ReplicaCountAndQuorumSizes) => `${n} ${w} ${r}`
