import type { NetworkConfig } from '../../../engine/network/network.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { Chart } from '../../../ui/chart/Chart.tsx'
import { legsOf, measuredElsewhere } from './delays.ts'
import styles from './Plots.module.css'
import { answeredPicture, freshPicture } from './pictures.ts'
import { useCurves } from './useCurves.ts'

const HEIGHT_px = 80

/** How soon gets are answered, and fresh, with the delays of the scenario: two small plots for the rail. */
export function Plots({ config, network }: { config: QuorumConfig; network: NetworkConfig }) {
  const { n, w, r } = config
  const legs = legsOf(config, network)
  const drawn = useCurves({ n, w, r, legs })
  const { href, exact } = measuredElsewhere(config, legs)
  return (
    <section className={styles.plots} aria-label="Read latency and freshness over time">
      <div className={styles.pair} data-plots={drawn === undefined ? 'empty' : sizesOf(drawn.asked)}>
        <figure>
          <figcaption>
            <b>Reads done</b> within t ms
          </figcaption>
          <Chart picture={answeredPicture(drawn)} height={HEIGHT_px} small />
        </figure>
        <figure>
          <figcaption>
            <b>Fresh reads</b> t ms after a write
          </figcaption>
          <Chart picture={freshPicture(drawn)} height={HEIGHT_px} small />
        </figure>
      </div>
      <p className={styles.note}>
        Assumes no failures. <a href={href}>Open in Experiments</a>
        {!exact && ' (with exponential delays)'}
      </p>
    </section>
  )
}

/** What is drawn, for those who read the page by machine. */
const sizesOf = ({ n, w, r }: { n: number; w: number; r: number }) => `${n} ${w} ${r}`
