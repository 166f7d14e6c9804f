import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { formatQuorumViolationLabel } from '../model/violationText.ts'

/** For each invariant, the pane that explains its violations in detail. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumInvariantsPane() {
  return <InvariantsPane formatViolation={formatQuorumViolationLabel} explainedBy={EXPLAINED_BY} />
}
