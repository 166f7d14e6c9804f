import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'

/**
 * Returns the next or previous quorum of the same size. Repeated calls visit each quorum once, from leftmost to
 * rightmost.
 */
export function getNextOrPreviousReadQuorum(
  row: readonly QuorumNodeName[],
  set: readonly QuorumNodeName[],
  side: -1 | 1,
): readonly QuorumNodeName[] {
  // The code below moves flags to the right. To get the next quorum, the flags mark the members. To get the previous
  // quorum, they mark the non-members, because moving those to the right moves the members to the left.
  const flags = row.map((name) => set.includes(name) === side > 0)
  const last = flags.findLastIndex((flag, i) => flag && flags[i + 1] === false)
  if (last < 0) return set
  const next = [...flags.slice(0, last), false, true, ...flags.slice(last + 2).reverse()]
  return row.filter((_, i) => next[i] === side > 0)
}

/**
 * Returns the read quorum after its region was dragged from x = `from` to x = `to`. Replicas that the drag passed are
 * added. The members farthest from the pointer are removed, so that the size stays the same.
 */
export function getReadQuorumAfterDrag(
  row: readonly QuorumNodeName[],
  set: readonly QuorumNodeName[],
  xOf: (name: QuorumNodeName) => number,
  from: number,
  to: number,
): readonly QuorumNodeName[] {
  const isPassed = (name: QuorumNodeName) => (xOf(name) - from) * (xOf(name) - to) <= 0
  const kept = row
    .filter((name) => set.includes(name) || isPassed(name))
    .sort((a, b) => Math.abs(xOf(a) - to) - Math.abs(xOf(b) - to))
    .slice(0, set.length)
  return row.filter((name) => kept.includes(name))
}
