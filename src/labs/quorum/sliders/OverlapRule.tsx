import { range } from 'd3-array'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import styles from './OverlapRule.module.css'
import { QuorumInequalityWithVerdict } from './RuleVerdict.tsx'
import { describeSizesWithOppositeOverlapResult } from './sliderText.ts'
import { findLeastOverlappingQuorums, findSizesWithOppositeOverlapResult } from './worstCase.ts'

/**
 * Shows whether W + R > N holds. Below the rule, a small sketch shows similar sizes for which the rule has the opposite
 * result.
 */
export function QuorumOverlapRulePanel({ sizes }: { sizes: ReplicaCountAndQuorumSizes }) {
  const { n, w, r } = sizes
  const holds = !findLeastOverlappingQuorums(sizes).isStale
  return (
    <section className={styles.rule}>
      <div className={styles.box} data-holds={holds}>
        <h2>First rule: W + R &gt; N</h2>
        <QuorumInequalityWithVerdict id="overlap" inequality={`${w} + ${r} > ${n}`} holds={holds} />
      </div>
      <div className={styles.opposite}>
        <Sketch sizes={findSizesWithOppositeOverlapResult(sizes)} />
        <p>{describeSizesWithOppositeOverlapResult(sizes)}</p>
      </div>
    </section>
  )
}

const SKETCH = { maxWidth: 250, maxPitch: 32, height: 44 } as const

function Sketch({ sizes }: { sizes: ReplicaCountAndQuorumSizes }) {
  const { n, w, r } = sizes
  const { overlap } = findLeastOverlappingQuorums(sizes)
  const pitch = Math.min(SKETCH.maxPitch, SKETCH.maxWidth / n)
  const span = (first: number, count: number) => ({ x: first * pitch + 2, width: count * pitch - 3, rx: 7 })
  return (
    <svg width={n * pitch + 2} height={SKETCH.height} aria-hidden="true">
      <rect className={styles.write} {...span(0, w)} y={0} height={36} />
      <rect className={styles.read} {...span(n - r, r)} y={8} height={36} />
      {overlap.length > 0 && <rect className={styles.overlap} {...span(n - r, overlap.length)} y={8} height={28} />}
      {range(n).map((i) => (
        <circle key={i} cx={(i + 0.5) * pitch + 0.5} cy={22} r={pitch * 0.28} data-old={i >= w || undefined} />
      ))}
    </svg>
  )
}
