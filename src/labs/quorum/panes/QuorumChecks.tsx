import { InvariantsPane } from '../../../ui/Checks.tsx'
import { violationText } from '../picture/violationText.ts'

/** The History pane explains violations of these invariants. */
const EXPLAINED_BY = { Linearizable: 'History', FreshReads: 'History' } as const

export function QuorumChecks() {
  return <InvariantsPane formatViolation={violationText} explainedBy={EXPLAINED_BY} />
}
