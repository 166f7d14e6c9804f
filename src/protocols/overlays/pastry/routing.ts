import { type Id, inHalfOpen } from '../../dht/identifiers.ts'
import type { Hop } from '../../dht/walk.ts'
import { digitAt, sharedDigits } from '../prefix/digits.ts'
import type { PrefixPeer } from '../prefix/repair.ts'
import { entryAt } from '../prefix/table.ts'
import type { Rules } from '../rules.ts'

export interface PastryState extends PrefixPeer {
  /**
   * The leaf set L: the closest nodes on each side, in clockwise order from this node. The half with the larger IDs
   * comes first.
   */
  leaves: readonly Id[]
}

/** A hop with the routing case that chose it (table 1 of the Pastry paper). */
export interface PastryHop extends Hop {
  readonly by: 'leaves' | 'table' | 'rare'
}

const clockwise = (from: Id, to: Id, bits: number): number => (to >= from ? to - from : to - from + 2 ** bits)

/** Returns the distance between two IDs on the ring, in the shorter direction. */
export const ringDistance = (a: Id, b: Id, bits: number): number =>
  Math.min(clockwise(a, b, bits), clockwise(b, a, bits))

/** Returns the ID that is numerically closest to the key. A tie goes to the smaller ID. `ids` must not be empty. */
export function closestTo(key: Id, ids: readonly Id[], bits: number): Id {
  return ids.reduce((best, id) =>
    (ringDistance(id, key, bits) - ringDistance(best, key, bits) || id - best) < 0 ? id : best,
  )
}

/** Selects a node's leaf set from the other nodes that it knows. */
export function leavesAmong(self: Id, others: readonly Id[], { bits, leaves }: Rules): readonly Id[] {
  const around = others.toSorted((a, b) => clockwise(self, a, bits) - clockwise(self, b, bits))
  return Object.freeze(around.toSpliced(leaves / 2, Math.max(0, around.length - leaves)))
}

/**
 * Returns the farthest leaf on the smaller side and on the larger side. Returns undefined if the leaf set is not full,
 * because it then covers the whole ring.
 */
export function leafRange({ leaves, rules }: PastryState): readonly [Id, Id] | undefined {
  const half = rules.leaves / 2
  return leaves.length < rules.leaves ? undefined : [leaves[half] as Id, leaves[half - 1] as Id]
}

export const pastryContacts = (n: PastryState): Id[] => [...new Set([...n.leaves, ...n.table.flat(2)])]

/** Returns the next hop toward a key (Rowstron and Druschel 2001, table 1). */
export function pastryHop(n: PastryState, self: Id, key: Id, dead: readonly Id[], before: readonly Id[]): PastryHop {
  const { rules } = n
  const closest = (ids: readonly Id[], by: PastryHop['by']): PastryHop => {
    const next = closestTo(key, [self, ...ids.filter((id) => !dead.includes(id))], rules.bits)
    return { next, owner: next === self, by }
  }
  const range = leafRange(n)
  if (range === undefined || key === range[0] || inHalfOpen(key, ...range)) return closest(n.leaves, 'leaves')
  const l = sharedDigits(key, self, rules)
  const [entry] = entryAt(n.table, l, digitAt(key, l, rules))
  // A table hop never revisits a node, and every other hop gets numerically closer. So routing cannot loop, even with
  // incorrect tables.
  if (entry !== undefined && !dead.includes(entry) && !before.includes(entry))
    return { next: entry, owner: false, by: 'table' }
  const rare = closest(
    pastryContacts(n).filter((id) => sharedDigits(id, key, rules) >= l),
    'rare',
  )
  return rare.owner ? closest(pastryContacts(n), 'rare') : rare
}
