import { type DhtId, findKeyOwner } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import { countIdsInRange } from '../idRanges.ts'
import { EMPTY_LIST } from '../peer.ts'
import {
  getIdDigit,
  getIdRangeWithPrefix,
  getRadixOfIdDigits,
  type IdDigitFormat,
  sharedPrefixLength,
} from '../prefix/digits.ts'
import type { PrefixRoutingNodeState } from '../prefix/repair.ts'
import { getRoutingTableEntry } from '../prefix/table.ts'

export interface TapestryNodeState extends PrefixRoutingNodeState {
  /**
   * For each object, the servers that have published it through this node, most recent first. The node's own objects
   * are in `keys`.
   */
  pointers: Readonly<Record<DhtId, readonly DhtId[]>>
  underWay?: readonly JoinMulticastState[]
}

/** A node's state in the multicast that announces a joining node. */
export interface JoinMulticastState {
  readonly newcomer: DhtId
  /** The node that waits for this node's acknowledgment. Null at the node that started the multicast. */
  readonly parent: { readonly id: DhtId; readonly request: number } | null
  readonly reached: readonly DhtId[]
}

/**
 * Returns the next hop toward a key (NextHop in Zhao et al. 2004). It matches the key one digit at a time. If no node
 * has the key's digit, it uses the next higher digit that some node has (surrogate routing).
 */
export function getTapestryNextHop(
  { table, rules }: TapestryNodeState,
  self: DhtId,
  key: DhtId,
  dead: readonly DhtId[] = EMPTY_LIST,
  visited: readonly DhtId[] = EMPTY_LIST,
): DhtNextHop {
  const previous = visited.at(-1)
  const firstLevel = previous === undefined ? 0 : sharedPrefixLength(previous, self, rules) + 1
  for (let level = firstLevel; level < table.length; level++) {
    const own = getIdDigit(self, level, rules)
    for (let d = getIdDigit(key, level, rules); d !== own; d = (d + 1) % getRadixOfIdDigits(rules)) {
      const next = getRoutingTableEntry(table, level, d).find((id) => !dead.includes(id))
      if (next !== undefined) return { next, owner: false }
    }
  }
  return { next: self, owner: true }
}

/** Computes a key's root by applying surrogate routing to the list of all nodes instead of to routing tables. */
export function findTapestryRoot(key: DhtId, sorted: readonly DhtId[], digits: IdDigitFormat): DhtId | undefined {
  let prefix = 0
  for (let level = 0, nodesWithPrefix = sorted.length; nodesWithPrefix > 1; level++) {
    nodesWithPrefix = 0
    for (let d = getIdDigit(key, level, digits); nodesWithPrefix === 0; d = (d + 1) % getRadixOfIdDigits(digits)) {
      const range = getIdRangeWithPrefix(prefix, level, d, digits)
      nodesWithPrefix = countIdsInRange(sorted, range)
      prefix = range.low
    }
  }
  return findKeyOwner(prefix, sorted)
}
