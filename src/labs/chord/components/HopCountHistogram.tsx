import type { ChordScenario } from '../../../protocols/chord/config.ts'
import { getLookupStatistics } from '../model/lookupStatistics.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './HopCountHistogram.module.css'

/** The axis has the same length for all but the largest rings, so that the bars visibly move as a ring grows. */
const MIN_COLUMNS = 12

/** Shows how many hops the lookups between all nodes and keys would take. */
export function HopCountHistogram({ frame, scenario }: { frame: ChordFrame; scenario: ChordScenario }) {
  const statistics = getLookupStatistics(frame, scenario)
  if (statistics === undefined) return null
  const { hopShares, meanHops, complete } = statistics
  const tallest = Math.max(...hopShares)
  return (
    <section className={styles.histogram}>
      <h2>
        Hops of {complete ? 'all' : 'many'} lookups: <b>{meanHops.toFixed(1)} on average</b>
      </h2>
      <dl>
        {Array.from({ length: Math.max(MIN_COLUMNS, hopShares.length) }, (_, hops) => {
          const share = hopShares[hops] ?? 0
          return (
            <div key={hops}>
              <dt>{hops}</dt>
              <dd style={{ height: `${(70 * share) / tallest}%` }}>
                {share >= 0.005 && <span>{Math.round(100 * share)}%</span>}
              </dd>
            </div>
          )
        })}
      </dl>
      <p>Number of hops</p>
    </section>
  )
}
