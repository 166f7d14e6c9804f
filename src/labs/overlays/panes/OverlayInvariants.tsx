import type { OverlayConfig } from '../../../protocols/overlays/config.ts'
import { getOtherOverlayProperties } from '../../../protocols/overlays/properties.ts'
import { useSession } from '../../../store/session/session.ts'
import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'

/** Lists the invariants of the current overlay and hides those of the other overlays. */
export function OverlayInvariants() {
  const config = useSession((session) => session.opened?.scenario.config) as OverlayConfig | undefined
  return config && <InvariantsPane hidden={getOtherOverlayProperties(config.overlay)} />
}
