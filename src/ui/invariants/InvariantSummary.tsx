import { createContext, use } from 'react'
import { createPortal } from 'react-dom'
import { countInvariantsWithWorstStatus, type InvariantStatusCount } from '../../scene/invariantStatus.ts'
import { useSidebar } from '../../store/sidebar.ts'
import type { InvariantRowModel } from './InvariantRow.tsx'
import { INVARIANT_STATUS_ICONS } from './InvariantStatusIcon.tsx'
import styles from './InvariantSummary.module.css'

/** The sidebar elements that show the status of the invariants while the Invariants tab is closed. */
export const InvariantPortalTargetsContext = createContext<{
  readonly badge: HTMLElement | null
  readonly alert: HTMLElement | null
}>({ badge: null, alert: null })

interface Row extends Pick<InvariantRowModel, 'label' | 'status' | 'verdict'> {
  /**
   * Whether the invariant holds at the end of the original run, but not at the end of the run with the user's code
   * changes.
   */
  readonly failsWithChangedCode?: boolean
}

/**
 * Shows a count of invariants on the sidebar's Invariants tab. While an invariant is violated, also shows a warning in
 * the other tabs.
 */
export function InvariantSummary({ rows }: { rows: readonly Row[] }) {
  const { badge, alert } = use(InvariantPortalTargetsContext)
  const violated = rows.filter(({ status }) => status === 'violated')
  const worst = countInvariantsWithWorstStatus(rows)
  const reported = violated.length > 0 ? violated : rows.filter((row) => row.failsWithChangedCode)
  const [first] = reported
  return (
    <>
      {badge && worst && createPortal(<Badge {...worst} />, badge)}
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
              {violated.length > 0 ? 'Invariant violated:' : 'With your change, this invariant is false at the end:'}
            </b>{' '}
            {first.label}
            {reported.length > 1 && ` (and ${reported.length - 1} more)`}
          </button>,
          alert,
        )}
    </>
  )
}

function Badge({ status, count }: InvariantStatusCount) {
  const Icon = INVARIANT_STATUS_ICONS[status]
  const statusLabels = { holds: count === 1 ? 'holds' : 'hold', violated: 'violated', pending: 'temporarily false' }
  return (
    <span className={`${styles.badge} ${status === 'violated' ? styles.violated : ''}`}>
      {count}
      <Icon size={13} strokeWidth={3} aria-hidden="true" />
      <span className="visually-hidden"> {statusLabels[status]}</span>
    </span>
  )
}
