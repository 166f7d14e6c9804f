import { createContext, use } from 'react'
import { createPortal } from 'react-dom'
import { revealPane } from '../../store/sidebar.ts'
import type { InvariantRowModel } from './InvariantRow.tsx'
import styles from './InvariantSummary.module.css'

/** The elements that report violated invariants while the Invariants panel is closed. */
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

/** Counts the violated invariants on the Invariants toggle, and names the first one at the bottom of the side panel. */
export function InvariantSummary({ rows }: { rows: readonly Row[] }) {
  const { badge, alert } = use(InvariantPortalTargetsContext)
  const violated = rows.filter(({ status }) => status === 'violated')
  const reported = violated.length > 0 ? violated : rows.filter((row) => row.failsWithChangedCode)
  const [first] = reported
  return (
    <>
      {badge &&
        violated.length > 0 &&
        createPortal(
          <span className={styles.badge}>
            {violated.length}
            <span className="visually-hidden"> violated</span>
          </span>,
          badge,
        )}
      {alert &&
        first &&
        createPortal(
          <button type="button" className={styles.alert} onClick={() => revealPane('Checks')} data-invariant-alert>
            {violated.length === 0 && 'With your change, this invariant is false at the end: '}
            <b>{first.label}.</b>
            {reported.length > 1 && ` Show all ${reported.length} failures`}
          </button>,
          alert,
        )}
    </>
  )
}
