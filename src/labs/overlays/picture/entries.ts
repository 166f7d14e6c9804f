import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { CanState } from '../../../protocols/overlays/can/state.ts'
import { zoneText } from '../../../protocols/overlays/can/zones.ts'
import type { KademliaState } from '../../../protocols/overlays/kademlia/buckets.ts'
import type { PastryState } from '../../../protocols/overlays/pastry/routing.ts'
import type { Peer } from '../../../protocols/overlays/peer.ts'
import { inDigits } from '../../../protocols/overlays/prefix/digits.ts'
import type { TapestryState } from '../../../protocols/overlays/tapestry/routing.ts'

/** A line of a node's tables. */
export interface Entry {
  readonly id: string
  readonly label: string
  readonly nodes: readonly Id[]
}

/** Whom a node knows, line by line; lines without a node are left out. */
export function entriesOf(state: Peer): Entry[] {
  const {
    neighbours = [],
    buckets = [],
    leaves = [],
    table = [],
    pointers = {},
  } = state as Partial<CanState> & Partial<KademliaState> & Partial<PastryState> & Partial<TapestryState>
  return [
    { id: 'neighbors', label: 'neighbors', nodes: neighbours.map(({ id }) => id) },
    ...buckets.map((nodes, i) => ({ id: `bucket-${i}`, label: `bucket ${i}`, nodes })).reverse(),
    { id: 'leaves', label: 'leaf set', nodes: leavesInOrder(leaves) },
    ...table.map((row, i) => ({ id: `row-${i}`, label: `row ${i}`, nodes: row.flat() })),
    ...Object.entries(pointers).map(([key, nodes]) => ({
      id: `pointer-${key}`,
      label: `pointer for ${key}`,
      nodes,
    })),
  ].filter(({ nodes }) => nodes.length > 0)
}

/** Clockwise from the farthest smaller leaf, as the paper writes them. */
export function leavesInOrder(leaves: readonly Id[]): Id[] {
  const half = Math.ceil(leaves.length / 2)
  return [...leaves.slice(half), ...leaves.slice(0, half)]
}

/** Where a node is by its overlay's own measure: its zones, digits or bits. */
export function whereabouts(id: Id, state: Peer): { readonly label: string; readonly text: string } {
  const { overlay, bits } = state.rules
  if (overlay === 'can') return { label: 'zone', text: (state as CanState).zones.map(zoneText).join('; ') || 'none' }
  if (overlay === 'kademlia') return { label: 'binary ID', text: inDigits(id, { bits, digitBits: 1 }) }
  return { label: `base-${2 ** state.rules.digitBits} ID`, text: inDigits(id, state.rules) }
}
