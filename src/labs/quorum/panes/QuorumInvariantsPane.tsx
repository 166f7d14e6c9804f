import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'

/** For each invariant, the pane that explains its violations in detail. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumInvariantsPane() {
  return <InvariantsPane explainedBy={EXPLAINED_BY} />
}
