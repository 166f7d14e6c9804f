import type { OverlayName } from '../../../protocols/overlays/config.ts'
import type { FigureToggle } from '../../../ui/stage/ViewMenu.tsx'

/** Says which View options are on. `contacts` shows the nodes that the focused node knows. */
export type DhtToggleValues = Readonly<Record<'contacts' | 'keys' | 'route' | 'messages', boolean>>

type DhtToggle = FigureToggle<keyof DhtToggleValues>

const createToggles = (route: string, contacts?: string): readonly DhtToggle[] => [
  ...(contacts === undefined ? [] : [{ name: 'contacts', label: contacts, on: true } as const]),
  { name: 'keys', label: 'Keys', on: true },
  { name: 'route', label: route, on: true },
  { name: 'messages', label: 'Messages', on: true },
]

export const FIGURE_TOGGLES_BY_DHT: Readonly<Record<OverlayName, readonly DhtToggle[]>> = {
  can: createToggles('Route', 'Neighbors'),
  pastry: createToggles('Route', 'Leaf set'),
  tapestry: createToggles('Route'),
  kademlia: createToggles('XOR distance', 'k-buckets'),
}
