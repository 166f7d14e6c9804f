import { useView } from '../../../store/view.ts'
import { InvariantsPane } from '../../../ui/Checks.tsx'
import { HistoryPane } from './HistoryPane.tsx'
import { RulesPane } from './RulesPane.tsx'

/** The invariants, the rules that they depend on, and the history whose linearizability is checked. */
export function RaftInvariants() {
  const presenting = useView((view) => view.presenting)
  return (
    <>
      <InvariantsPane />
      {!presenting && (
        <>
          <RulesPane />
          <HistoryPane />
        </>
      )}
    </>
  )
}
