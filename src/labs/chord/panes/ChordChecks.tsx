import { useSession } from '../../../store/session.ts'
import { InvariantsPane } from '../../../ui/Checks.tsx'
import { hiddenProperties } from '../hiddenProperties.ts'

/** Lists the invariants that apply to the current version of the protocol. */
export function ChordChecks() {
  const config = useSession((session) => session.opened?.scenario.config)
  return <InvariantsPane hidden={hiddenProperties(config)} />
}
