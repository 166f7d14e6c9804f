import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import styles from './RuleVerdict.module.css'

/** A rule with the chosen numbers filled in, and whether it holds. */
export function QuorumInequalityWithVerdict({
  id,
  inequality,
  holds,
}: {
  id: string
  inequality: string
  holds: boolean
}) {
  return (
    <p className={styles.verdict} data-rule={id} data-holds={holds}>
      <b>{inequality}</b>
      <span>
        <InvariantStatusIcon state={holds ? 'holds' : 'violated'} />
        {holds ? 'holds' : 'does not hold'}
      </span>
    </p>
  )
}
