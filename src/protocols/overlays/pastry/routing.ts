import { type Id, inHalfOpen } from '../../dht/identifiers.ts'
import type { Hop } from '../../dht/walk.ts'
import { digitAt, sharedDigits } from '../prefix/digits.ts'
import type { PrefixPeer } from '../prefix/repair.ts'
import { entryAt } from '../prefix/table.ts'
import type { Rules } from '../rules.ts'

export interface PastryState extends PrefixPeer {
  /** L: the nearest nodes on either side, clockwise from this one. So the larger half comes first. */
  leaves: readonly Id[]
}

/** Which case of the paper's table 1 has chosen the hop. */
export interface PastryHop extends Hop {
  readonly by: 'leaves' | 'table' | 'rare'
}

const clockwise = (from: Id, to: Id, bits: number): number => (to >= from ? to - from : to - from + 2 ** bits)

/** Around the circle, the shorter way. */
export const ringDistance = (a: Id, b: Id, bits: number): number =>
  Math.min(clockwise(a, b, bits), clockwise(b, a, bits))

/** The numerically closest of some nodes, at least one; of two equally close, the smaller. */
export function closestTo(key: Id, ids: readonly Id[], bits: number): Id {
  return ids.reduce((best, id) =>
    (ringDistance(id, key, bits) - ringDistance(best, key, bits) || id - best) < 0 ? id : best,
  )
}

/** The leaf set of a node that knows these others. */
export function leavesAmong(self: Id, others: readonly Id[], { bits, leaves }: Rules): readonly Id[] {
  const around = others.toSorted((a, b) => clockwise(self, a, bits) - clockwise(self, b, bits))
  return Object.freeze(around.toSpliced(leaves / 2, Math.max(0, around.length - leaves)))
}

/** From the farthest smaller leaf to the farthest larger one; undefined where the set is not full, and so spans all. */
export function leafRange({ leaves, rules }: PastryState): readonly [Id, Id] | undefined {
  const half = rules.leaves / 2
  return leaves.length < rules.leaves ? undefined : [leaves[half] as Id, leaves[half - 1] as Id]
}

export const pastryContacts = (n: PastryState): Id[] => [...new Set([...n.leaves, ...n.table.flat(2)])]

/** Rowstron and Druschel 2001, table 1. */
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
  // Every other hop comes numerically closer. So none leads in a circle, even where tables are wrong.
  if (entry !== undefined && !dead.includes(entry) && !before.includes(entry))
    return { next: entry, owner: false, by: 'table' }
  const rare = closest(
    pastryContacts(n).filter((id) => sharedDigits(id, key, rules) >= l),
    'rare',
  )
  return rare.owner ? closest(pastryContacts(n), 'rare') : rare
}
