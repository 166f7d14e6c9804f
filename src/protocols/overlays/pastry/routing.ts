import { distinctItems, withoutItems } from '../../../engine/text/collections.ts'
import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import { EMPTY_LIST } from '../peer.ts'
import { getIdDigit, sharedPrefixLength } from '../prefix/digits.ts'
import type { PrefixRoutingNodeState } from '../prefix/repair.ts'
import { getRoutingTableEntry } from '../prefix/table.ts'
import type { OverlaySettings } from '../settings.ts'

export interface PastryNodeState extends PrefixRoutingNodeState {
  /**
   * The leaf set L: the closest nodes on each side, in clockwise order from this node. The half with the larger IDs
   * comes first.
   */
  leaves: readonly DhtId[]
}

/**
 * A next hop. `by` names the rule that chose it: the leaf set, the routing table, or the fallback for a missing table
 * entry, which the Pastry paper calls the "rare case".
 */
interface PastryHop extends DhtNextHop {
  readonly by: 'leaves' | 'table' | 'rare'
}

const clockwise = (from: DhtId, to: DhtId, bits: number): number => (to >= from ? to - from : to - from + 2 ** bits)

/** Returns the distance between two IDs on the ring, in the shorter direction. */
const pastryRingDistance = (a: DhtId, b: DhtId, bits: number): number =>
  Math.min(clockwise(a, b, bits), clockwise(b, a, bits))

/** Returns the ID that is numerically closest to the key. A tie goes to the smaller ID. `ids` must not be empty. */
export function findNumericallyClosestId(key: DhtId, ids: readonly DhtId[], bits: number): DhtId {
  return ids.reduce((best, id) =>
    (pastryRingDistance(id, key, bits) - pastryRingDistance(best, key, bits) || id - best) < 0 ? id : best,
  )
}

/** Selects a node's leaf set from the other nodes that it knows. */
export function selectLeafSet(
  self: DhtId,
  others: readonly DhtId[],
  { bits, leaves }: OverlaySettings,
): readonly DhtId[] {
  const around = others.toSorted((a, b) => clockwise(self, a, bits) - clockwise(self, b, bits))
  return Object.freeze(around.toSpliced(leaves / 2, Math.max(0, around.length - leaves)))
}

/**
 * Returns the farthest leaf on the smaller side and on the larger side. Returns undefined if the leaf set is not full,
 * because it then covers the whole ring.
 */
export function getLeafSetRange({ leaves, rules }: PastryNodeState): readonly [DhtId, DhtId] | undefined {
  const half = rules.leaves / 2
  return leaves.length < rules.leaves ? undefined : [leaves[half] as DhtId, leaves[half - 1] as DhtId]
}

export const getPastryContacts = (n: PastryNodeState): DhtId[] => distinctItems([...n.leaves, ...n.table.flat(2)])

/** Returns the next hop toward a key (Rowstron and Druschel 2001, table 1). */
export function getPastryNextHop(
  n: PastryNodeState,
  self: DhtId,
  key: DhtId,
  dead: readonly DhtId[] = EMPTY_LIST,
  visited: readonly DhtId[] = EMPTY_LIST,
): PastryHop {
  const { rules } = n
  const closest = (ids: readonly DhtId[], by: PastryHop['by']): PastryHop => {
    const next = findNumericallyClosestId(key, [self, ...withoutItems(ids, dead)], rules.bits)
    return { next, owner: next === self, by }
  }
  const range = getLeafSetRange(n)
  if (range === undefined || key === range[0] || inHalfOpenInterval(key, ...range)) return closest(n.leaves, 'leaves')
  const l = sharedPrefixLength(key, self, rules)
  const [entry] = getRoutingTableEntry(n.table, l, getIdDigit(key, l, rules))
  // Routing cannot loop, even with incorrect tables. A routing table entry is used only if the query has not visited
  // that node, and the other routing rules always choose a node that is numerically closer to the key.
  if (entry !== undefined && !dead.includes(entry) && !visited.includes(entry))
    return { next: entry, owner: false, by: 'table' }
  const rare = closest(
    getPastryContacts(n).filter((id) => sharedPrefixLength(id, key, rules) >= l),
    'rare',
  )
  return rare.owner ? closest(getPastryContacts(n), 'rare') : rare
}
