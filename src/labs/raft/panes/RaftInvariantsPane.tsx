import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { RaftHistoryPane } from './RaftHistoryPane.tsx'
import { RaftSafetyRulesPane } from './RaftSafetyRulesPane.tsx'

/** The invariants, the rules that they depend on, and the history whose linearizability is checked. */
export function RaftInvariantsPane() {
  const { canInspect } = usePermissions()
  return (
    <>
      <InvariantsPane />
      {canInspect && (
        <>
          <RaftSafetyRulesPane />
          <RaftHistoryPane />
        </>
      )}
    </>
  )
}
