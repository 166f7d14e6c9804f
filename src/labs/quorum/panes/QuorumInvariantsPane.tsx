import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { quorumViolationLabel } from '../model/violationText.ts'

/** The History pane explains violations of these invariants. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumInvariantsPane() {
  return <InvariantsPane formatViolation={quorumViolationLabel} explainedBy={EXPLAINED_BY} />
}
