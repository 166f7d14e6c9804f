import { type Id, ownerOf } from '../../dht/identifiers.ts'
import type { Hop } from '../../dht/walk.ts'
import { baseOf, type Digits, digitAt, prefixRange, sharedDigits } from '../prefix/digits.ts'
import type { PrefixPeer } from '../prefix/repair.ts'
import { entryAt } from '../prefix/table.ts'
import { countIn } from '../ranges.ts'

export interface TapestryState extends PrefixPeer {
  /**
   * For each object, the servers that have published it through this node, most recent first. The node's own objects
   * are in `keys`.
   */
  pointers: Readonly<Record<Id, readonly Id[]>>
  underWay?: readonly Multicast[]
}

/** A node's state in the multicast that announces a joining node. */
export interface Multicast {
  readonly newcomer: Id
  /** The node that waits for this node's acknowledgment. Null at the surrogate, which started the multicast. */
  readonly parent: { readonly id: Id; readonly request: number } | null
  readonly reached: readonly Id[]
}

/**
 * NextHop of Zhao et al. 2004: matches the key one digit at a time. If no node has the key's digit, it uses the next
 * higher digit that some node has (surrogate routing). The entry that was used is `getPrefixSlot(self, next)`.
 */
export function tapestryHop(
  { table, rules }: TapestryState,
  self: Id,
  key: Id,
  dead: readonly Id[],
  before: readonly Id[],
): Hop {
  const previous = before.at(-1)
  for (
    let level = previous === undefined ? 0 : sharedDigits(previous, self, rules) + 1;
    level < table.length;
    level++
  ) {
    const own = digitAt(self, level, rules)
    for (let d = digitAt(key, level, rules); d !== own; d = (d + 1) % baseOf(rules)) {
      const next = entryAt(table, level, d).find((id) => !dead.includes(id))
      if (next !== undefined) return { next, owner: false }
    }
  }
  return { next: self, owner: true }
}

/** Computes a key's root by applying surrogate routing to the list of all nodes instead of to routing tables. */
export function rootOf(key: Id, sorted: readonly Id[], digits: Digits): Id | undefined {
  let prefix = 0
  for (let level = 0, alike = sorted.length; alike > 1; level++) {
    alike = 0
    for (let d = digitAt(key, level, digits); alike === 0; d = (d + 1) % baseOf(digits)) {
      const range = prefixRange(prefix, level, d, digits)
      alike = countIn(sorted, range)
      prefix = range.low
    }
  }
  return ownerOf(prefix, sorted)
}
