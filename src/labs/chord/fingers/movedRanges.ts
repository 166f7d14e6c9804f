import { sort } from 'd3-array'
import { type DhtId, findKeyOwner, inHalfOpenInterval } from '../../../protocols/dht/identifiers.ts'
import { findMemberBefore } from '../model/ringTruth.ts'

/** The identifiers in (from, to], which have a new owner. */
export interface MovedRange {
  readonly from: DhtId
  readonly to: DhtId
}

/** A finger that points, or pointed, to another node than the owner of its start. */
export interface OutdatedFinger {
  readonly start: DhtId
  readonly node: DhtId
}

/** With more ranges than this, the rule explains less than the marks in the table. */
const MAX_RANGES = 3

/**
 * Returns ranges that contain the start of every outdated finger: the range of a new node, or the former range of a node
 * that has crashed or left. The result is empty if that takes too many ranges.
 */
export function findMovedRanges(outdated: Iterable<OutdatedFinger>, members: readonly DhtId[]): MovedRange[] {
  const ends = new Map<DhtId, DhtId>()
  for (const { start, node } of outdated) {
    const owner = findKeyOwner(start, members) as DhtId
    const from = findMemberBefore(members, owner) as DhtId
    const isInherited = inHalfOpenInterval(node, from, owner) && inHalfOpenInterval(start, from, node)
    const to = isInherited ? node : owner
    const known = ends.get(from)
    if (known === undefined || inHalfOpenInterval(known, from, to)) ends.set(from, to)
    // A range that ends where it begins is the whole ring.
    if (ends.size > MAX_RANGES || from === to) return []
  }
  return sort(ends, ([from]) => from).map(([from, to]) => ({ from, to }))
}
