import { Check, CircleDashed, X } from 'lucide-react'
import type { InvariantStatus } from '../../scene/invariantStatus.ts'
import styles from './InvariantStatusIcon.module.css'

const INVARIANT_STATUS_ICONS = { holds: Check, violated: X, pending: CircleDashed } as const

/** Shows a check mark if an invariant holds, a cross if it is violated, or a dashed circle if it is pending. */
export function InvariantStatusIcon({ state }: { state: InvariantStatus }) {
  const Icon = INVARIANT_STATUS_ICONS[state]
  return <Icon className={`${styles.icon} ${styles[state]}`} size={17} />
}
