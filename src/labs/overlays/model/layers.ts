import type { OverlayName } from '../../../protocols/overlays/config.ts'
import type { ToggleableFigureLayer } from '../../../ui/stage/ViewMenu.tsx'

/** The visibility of each optional layer of the figure. `contacts` shows the nodes that the focused node knows. */
export type DhtLayerVisibility = Readonly<Record<'contacts' | 'keys' | 'route', boolean>>

type LayerSwitch = ToggleableFigureLayer<keyof DhtLayerVisibility>

const createLayerSwitches = (route: string, contacts?: string): readonly LayerSwitch[] => [
  ...(contacts === undefined ? [] : [{ name: 'contacts', label: contacts, on: true } as const]),
  { name: 'keys', label: 'Keys', on: true },
  { name: 'route', label: route, on: true },
]

export const LAYER_SWITCHES_BY_DHT: Readonly<Record<OverlayName, readonly LayerSwitch[]>> = {
  can: createLayerSwitches('Route', 'Neighbors'),
  pastry: createLayerSwitches('Route', 'Leaf set'),
  tapestry: createLayerSwitches('Route'),
  kademlia: createLayerSwitches('XOR distance', 'k-buckets'),
}
