import type { OverlayName } from '../../../protocols/overlays/config.ts'
import type { FigureToggle } from '../../../ui/stage/figureViews.tsx'

/** `contacts` shows the nodes that the focused node knows. */
type DhtToggle = FigureToggle<'contacts' | 'keys' | 'route' | 'messages'>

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
