import { idsOfItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanNodeState } from '../../../protocols/overlays/can/state.ts'
import { formatCanZone } from '../../../protocols/overlays/can/zones.ts'
import type { KademliaNodeState } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { PastryNodeState } from '../../../protocols/overlays/pastry/routing.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { formatIdDigits } from '../../../protocols/overlays/prefix/digits.ts'
import type { TapestryNodeState } from '../../../protocols/overlays/tapestry/routing.ts'

/** One line of a node's routing state, such as a k-bucket, a table row or the leaf set. */
export type OverlayRoutingEntry = ReturnType<typeof listOverlayRoutingEntries>[number]

/** The fields of all four overlays. A node has only those of its own overlay. */
type AnyRoutingState = Partial<CanNodeState & KademliaNodeState & PastryNodeState & TapestryNodeState>

/** Returns a node's routing state line by line, omitting empty lines. */
export function listOverlayRoutingEntries(state: OverlayNodeState) {
  const { neighbours = [], buckets = [], leaves = [], table = [], pointers = {} } = state as AnyRoutingState
  return [
    { id: 'neighbors', label: 'neighbors', nodes: idsOfItems(neighbours) },
    ...buckets.map((nodes, i) => ({ id: `bucket-${i}`, label: `bucket ${i}`, nodes })).reverse(),
    { id: 'leaves', label: 'leaf set', nodes: sortLeafSetClockwise(leaves) },
    ...table.map((row, i) => ({ id: `row-${i}`, label: `row ${i}`, nodes: row.flat() })),
    ...Object.entries(pointers).map(([key, nodes]) => ({ id: `pointer-${key}`, label: `pointer for ${key}`, nodes })),
  ].filter(({ nodes }) => nodes.length > 0)
}

/**
 * Sorts a leaf set clockwise, as the Pastry paper shows it: first the leaves before the node, then the leaves after it.
 */
export function sortLeafSetClockwise(leaves: readonly DhtId[]): DhtId[] {
  const half = Math.ceil(leaves.length / 2)
  return [...leaves.slice(half), ...leaves.slice(0, half)]
}

/** Describes a node's position in its overlay: its zones, or its ID in digits or bits. */
export function describeNodeZoneOrIdDigits(
  id: DhtId,
  state: OverlayNodeState,
): { readonly label: string; readonly text: string } {
  const { overlay, bits } = state.rules
  if (overlay === 'can')
    return { label: 'zone', text: (state as CanNodeState).zones.map(formatCanZone).join('; ') || 'none' }
  if (overlay === 'kademlia') return { label: 'binary ID', text: formatIdDigits(id, { bits, digitBits: 1 }) }
  return { label: `base-${2 ** state.rules.digitBits} ID`, text: formatIdDigits(id, state.rules) }
}
