import { revealPane } from '../../store/sidebar.ts'
import styles from './InvariantAlert.module.css'
import { type InvariantAtCursor, isRelevantViolation } from './invariantRows.ts'

interface InvariantAlertProps {
  readonly rows: readonly InvariantAtCursor[]
  /** The invariants that hold at the end of the original run, but not at the end with the user's code changes. */
  readonly failingWithChangedCode: readonly InvariantAtCursor[]
}

/** Names the first violated invariant, at the bottom of another pane. */
export function InvariantAlert({ rows, failingWithChangedCode }: InvariantAlertProps) {
  const violated = rows.filter(isRelevantViolation)
  const reported = violated.length > 0 ? violated : failingWithChangedCode
  const [first] = reported
  return (
    first && (
      <button type="button" className={styles.alert} onClick={() => revealPane('Checks')} data-invariant-alert>
        {violated.length === 0 && 'With your change, this invariant is false at the end: '}
        <b>{first.label}.</b>
        {reported.length > 1 && ` Show all ${reported.length} failures`}
      </button>
    )
  )
}
