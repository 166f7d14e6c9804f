import type { OverlayName } from '../../protocols/overlays/config.ts'
import type { FigureLayer } from '../../ui/LayerSwitches.tsx'

/** The visibility of each optional layer of the figure. `contacts` shows the nodes that the focused node knows. */
export type Layers = Readonly<Record<'contacts' | 'keys' | 'route' | 'table', boolean>>

type Switch = FigureLayer & { readonly name: keyof Layers }

const switches = (route: string, contacts?: string): readonly Switch[] => [
  ...(contacts === undefined ? [] : [{ name: 'contacts', label: contacts, on: true } as const]),
  { name: 'keys', label: 'Keys', on: true },
  { name: 'route', label: route, on: true },
  { name: 'table', label: 'Table view', on: false },
]

export const LAYERS: Readonly<Record<OverlayName, readonly Switch[]>> = {
  can: switches('Route', 'Neighbors'),
  pastry: switches('Route', 'Leaf set'),
  tapestry: switches('Route'),
  kademlia: switches('XOR distance', 'k-buckets'),
}
