import { formatCount } from '../../../engine/text/plural.ts'
import { countToleratedFailures } from '../../../protocols/quorum/combinatorics.ts'
import { editQuorumSizes } from '../actions/editSizes.ts'
import { explainWhyNoStalenessTable } from '../model/guarantee.ts'
import { explainStaleReadChance } from '../model/stalenessText.ts'
import { quorumCalculatorUrlCodec } from '../pages/explore/exploreSettings.ts'
import { useQuorumScenario } from '../typedRun.ts'
import { LatencyAndFreshnessCharts } from './plots/LatencyAndFreshnessCharts.tsx'
import { QuorumMetricMap } from './QuorumMetricMap.tsx'
import styles from './StalenessPane.module.css'

/** Shows the chance of a stale read for every W and R. */
export function StalenessPane() {
  const scenario = useQuorumScenario()
  if (scenario === undefined) return null
  const { config } = scenario
  const { n, w, r, scheme } = config
  const why = explainWhyNoStalenessTable(scheme, config.votes)
  return (
    <section className={styles.pane} aria-label="Chance of a stale read">
      <header className={styles.head}>
        <h2>Chance of a stale read</h2>
        <span>{why === undefined ? 'if writes reach only W replicas' : 'not applicable'}</span>
      </header>
      {why === undefined ? (
        <>
          <div className={styles.table}>
            <QuorumMetricMap settings={{ ...quorumCalculatorUrlCodec.defaults, n, w, r }} onChoose={editQuorumSizes} />
            <p className={styles.caption}>{explainStaleReadChance(n, w, r)}</p>
            <p className={styles.caption}>
              Writes tolerate {formatCount(countToleratedFailures(n, w), 'failure')}, and reads tolerate{' '}
              {countToleratedFailures(n, r)}.
            </p>
            <p className={`${styles.caption} ${styles.more}`}>Scroll down for latency and freshness charts</p>
          </div>
          <LatencyAndFreshnessCharts {...scenario} />
        </>
      ) : (
        <p className={styles.caption}>{why}</p>
      )}
    </section>
  )
}
