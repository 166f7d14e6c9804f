import { CodePane } from '../../../ui/panes/CodePane.tsx'
import { useOverlayScenario } from '../typedRun.ts'

/** The pseudocode. A step that runs no code shows the routing procedure of the DHT. */
export function OverlayCodePane() {
  const config = useOverlayScenario()?.config
  return <CodePane idleProcedure={config?.overlay === 'kademlia' ? 'lookup' : 'route'} />
}
