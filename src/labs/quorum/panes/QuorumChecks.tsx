import { InvariantsPane } from '../../../ui/Checks.tsx'
import { quorumViolationLabel } from '../picture/violationText.ts'

/** The History pane explains violations of these invariants. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumInvariantsPane() {
  return <InvariantsPane formatViolation={quorumViolationLabel} explainedBy={EXPLAINED_BY} />
}
