import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { countToleratedFailures, probabilityOfDisjointQuorums } from '../../../protocols/quorum/combinatorics.ts'
import { formatWholePercent } from '../model/stalenessText.ts'
import { MAX_COLUMNS_WITH_FULL_LABELS } from '../panes/QuorumSizesGrid.tsx'
import { StaleReadChanceGrid } from '../panes/StaleReadChanceGrid.tsx'
import styles from './QuorumSizeConsequencesPanel.module.css'
import { QuorumInequalityWithVerdict } from './RuleVerdict.tsx'
import {
  describeWhetherWriteQuorumsOverlap,
  formatCountOfQuorumsThatMissWrite,
  isWriteQuorumMajority,
} from './sliderText.ts'

interface QuorumSizeConsequencesProps {
  sizes: ReplicaCountAndQuorumSizes
  onChoose(change: Partial<ReplicaCountAndQuorumSizes>): void
}

/** Shows the consequences of the chosen sizes, and the chance of a stale read for every other W and R. */
export function QuorumSizeConsequencesPanel({ sizes, onChoose }: QuorumSizeConsequencesProps) {
  const { n, w, r } = sizes
  const chance = probabilityOfDisjointQuorums(n, w, r)
  return (
    <aside className={styles.readouts} aria-label="Results for these sizes">
      <section>
        <h2>Chance of a stale read</h2>
        <p className={styles.value} data-stale-chance={chance}>
          <b className={chance > 0 ? styles.stale : undefined}>{formatWholePercent(chance)}</b>
          <small>
            = C({n - w}, {r}) / C({n}, {r})
          </small>
        </p>
        <p className={styles.caption} data-aside>
          {formatCountOfQuorumsThatMissWrite(sizes)}
        </p>
      </section>
      <section>
        <h2>Failures tolerated</h2>
        <p className={styles.value}>
          <b>{countToleratedFailures(n, w)}</b> <span>for writes</span> <b>{countToleratedFailures(n, r)}</b>{' '}
          <span>for reads</span>
        </p>
        <p className={styles.caption} data-aside>
          Writes still succeed with N − W replicas down, and reads with N − R replicas down.
        </p>
      </section>
      <section>
        <h2>Majority rule: W &gt; N/2</h2>
        <QuorumInequalityWithVerdict
          id="majority"
          inequality={`${w} > ${n / 2}`}
          holds={isWriteQuorumMajority(sizes)}
        />
        <p className={styles.caption} data-aside>
          {describeWhetherWriteQuorumsOverlap(sizes)}
        </p>
      </section>
      <section className={styles.table}>
        <h2>Chance of a stale read for each W and R{n > MAX_COLUMNS_WITH_FULL_LABELS && ', in %'}</h2>
        <StaleReadChanceGrid sizes={sizes} onChoose={onChoose} />
        <p className={styles.note}>Assumes that the write reached exactly W replicas.</p>
      </section>
    </aside>
  )
}
