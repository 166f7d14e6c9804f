import { useIsPresenting } from '../../../store/view.ts'
import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { RaftHistoryPane } from './RaftHistoryPane.tsx'
import { RaftSafetyRulesPane } from './RaftSafetyRulesPane.tsx'

/** The invariants, the rules that they depend on, and the history whose linearizability is checked. */
export function RaftInvariantsPane() {
  const presenting = useIsPresenting()
  return (
    <>
      <InvariantsPane />
      {!presenting && (
        <>
          <RaftSafetyRulesPane />
          <RaftHistoryPane />
        </>
      )}
    </>
  )
}
