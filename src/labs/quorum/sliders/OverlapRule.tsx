import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import styles from './OverlapRule.module.css'
import { QuorumInequalityWithVerdict } from './RuleVerdict.tsx'
import { describeSizesWithOppositeOverlapResult } from './sliderText.ts'
import { findLeastOverlappingQuorums } from './worstCase.ts'

/** Shows whether W + R > N holds, and suggests similar sizes for which the rule has the opposite result. */
export function QuorumOverlapRulePanel({ sizes }: { sizes: ReplicaCountAndQuorumSizes }) {
  const { n, w, r } = sizes
  const holds = !findLeastOverlappingQuorums(sizes).isStale
  return (
    <section className={styles.rule}>
      <h2>Overlap rule: W + R &gt; N</h2>
      <QuorumInequalityWithVerdict id="overlap" inequality={`${w} + ${r} > ${n}`} holds={holds} />
      <p className={styles.opposite}>{describeSizesWithOppositeOverlapResult(sizes)}</p>
    </section>
  )
}
