import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { quorumViolationLabel } from '../model/violationText.ts'

/** For each invariant, the pane that explains its violations in detail. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumInvariantsPane() {
  return <InvariantsPane formatViolation={quorumViolationLabel} explainedBy={EXPLAINED_BY} />
}
