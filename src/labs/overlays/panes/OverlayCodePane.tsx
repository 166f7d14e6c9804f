import type { OverlayConfig } from '../../../protocols/overlays/config.ts'
import { useSession } from '../../../store/session/session.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'

/** The pseudocode. A step that runs no code shows the routing procedure of the DHT. */
export function OverlayCodePane() {
  const config = useSession(({ opened }) => opened?.scenario.config) as OverlayConfig | undefined
  return <CodePane idleProcedure={config?.overlay === 'kademlia' ? 'lookup' : 'route'} />
}
