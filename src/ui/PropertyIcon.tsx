import { Check, CircleDashed, X } from 'lucide-react'
import type { InvariantStatus } from '../scene/invariantStatus.ts'
import styles from './PropertyIcon.module.css'

export const STATUS_ICONS = { holds: Check, violated: X, pending: CircleDashed } as const

/** The mark of a property: a tick, a cross, or a circle that is not closed yet. */
export function PropertyIcon({ state }: { state: InvariantStatus }) {
  const Icon = STATUS_ICONS[state]
  return <Icon className={`${styles.icon} ${styles[state]}`} size={17} aria-hidden="true" />
}
