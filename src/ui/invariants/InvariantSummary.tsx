import { Check, X } from 'lucide-react'
import { createContext, use } from 'react'
import { createPortal } from 'react-dom'
import type { InvariantStatus } from '../../scene/invariantStatus.ts'
import { useSidebar } from '../../store/sidebar.ts'
import styles from './InvariantSummary.module.css'

/** The places in the sidebar that report on the invariants while their tab is closed. */
export const InvariantSlots = createContext<{
  readonly badge: HTMLElement | null
  readonly alert: HTMLElement | null
}>({ badge: null, alert: null })

interface Row {
  readonly label: string
  readonly status: InvariantStatus
  /** It holds at the end of the original run, but not with the user's changes to the code. */
  readonly failsWithChangedCode: boolean
}

/** The count on the Invariants tab, and a warning on the other tabs while an invariant is violated. */
export function InvariantSummary({ rows }: { rows: readonly Row[] }) {
  const { badge, alert } = use(InvariantSlots)
  const violated = rows.filter(({ status }) => status === 'violated')
  const holding = rows.filter(({ status }) => status === 'holds').length
  const reported = violated.length > 0 ? violated : rows.filter((row) => row.failsWithChangedCode)
  const [first] = reported
  return (
    <>
      {badge &&
        createPortal(
          violated.length > 0 ? (
            <span className={`${styles.badge} ${styles.violated}`}>
              {violated.length}
              <X size={13} strokeWidth={3} aria-hidden="true" />
              <span className="visually-hidden"> violated</span>
            </span>
          ) : (
            <span className={styles.badge}>
              {holding === rows.length ? holding : `${holding} of ${rows.length}`}
              <Check size={13} strokeWidth={3} aria-hidden="true" />
              <span className="visually-hidden"> hold</span>
            </span>
          ),
          badge,
        )}
      {alert &&
        first &&
        createPortal(
          <button
            type="button"
            className={styles.alert}
            onClick={() => useSidebar.getState().showTab('invariants')}
            data-invariant-alert
          >
            <b>
              {violated.length > 0
                ? 'Invariant violated:'
                : 'With your change, this invariant is false at the end:'}
            </b>{' '}
            {first.label}
            {reported.length > 1 && ` (and ${reported.length - 1} more)`}
          </button>,
          alert,
        )}
    </>
  )
}
