import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import styles from './OverlapRule.module.css'
import { describeSizesWithOppositeOverlapResult } from './sliderText.ts'

/** Shows whether W + R > N holds, and suggests similar sizes for which the rule has the opposite result. */
export function QuorumOverlapRule({ system }: { system: QuorumSizesAndLostDisks }) {
  const { n, w, r, lost } = system
  const holds = w + r > n + lost
  return (
    <p className={styles.rule} data-rule="overlap" data-holds={holds}>
      <span className={styles.name}>{lost > 0 ? 'With k lost disks: W + R > N + k' : 'Overlap rule: W + R > N'}</span>
      <span className={styles.verdict}>
        <b>{`${w} + ${r} > ${n}${lost > 0 ? ` + ${lost}` : ''}`}</b>
        <InvariantStatusIcon state={holds ? 'holds' : 'violated'} />
        {holds ? 'holds' : 'is false'}
      </span>
      {lost === 0 && (
        <span className={styles.opposite} data-aside data-control>
          {describeSizesWithOppositeOverlapResult(system)}
        </span>
      )}
    </p>
  )
}
