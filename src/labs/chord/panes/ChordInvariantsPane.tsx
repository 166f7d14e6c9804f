import { useSession } from '../../../store/session/session.ts'
import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { hiddenChordProperties } from '../model/hiddenProperties.ts'

/** Lists the invariants that apply to the current version of the protocol. */
export function ChordInvariantsPane() {
  const config = useSession((session) => session.opened?.scenario.config)
  return <InvariantsPane hidden={hiddenChordProperties(config)} />
}
