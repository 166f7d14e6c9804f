import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { fingerStart } from '../../protocols/chord/node/fixFingers.ts'
import type { ChordFingerEligibilityRule } from '../../protocols/chord/settings.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import type { DhtNotation } from '../../protocols/dht/notation.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'

/** A Chord system: the ring with its conventions and its notation. Its nodes are in ascending order. */
export interface PracticeRing {
  readonly bits: number
  readonly nodes: readonly DhtId[]
  /** The number of the first finger. Defaults to 0. */
  readonly firstFinger?: number
  /** The stored keys, in the order in which they were typed. Two named keys may share an ID. */
  readonly keys?: readonly DhtId[]
  /** Defaults to `beforeKey`. */
  readonly rule?: ChordRoutingRule
  readonly notation?: DhtNotation
}

/** The finger that a lookup follows, or `successor` for a lookup that uses no fingers. */
export type ChordRoutingRule = ChordFingerEligibilityRule | 'successor'

/** The smallest distance between two nodes, as a share of the ring. Closer nodes would overlap in the figure. */
const MIN_NODE_DISTANCE = 3 / 64

export function createPracticeRing(random: ProblemRandomGenerator, bits: number, nodeCount: number): PracticeRing {
  const size = 2 ** bits
  return { bits, nodes: pickIdsWithMinDistance(random, size, nodeCount, Math.ceil(size * MIN_NODE_DISTANCE)) }
}

/** Returns `count` IDs in ascending order, with at least `minDistance` between neighbors on the ring. */
export function pickIdsWithMinDistance(
  random: ProblemRandomGenerator,
  size: number,
  count: number,
  minDistance: number,
): DhtId[] {
  const ids: DhtId[] = []
  while (ids.length < count) {
    const id = random.integer(0, size - 1)
    const isFarEnough = (other: DhtId) =>
      Math.min(clockwiseIdDistance(id, other, size), clockwiseIdDistance(other, id, size)) >= minDistance
    if (ids.every(isFarEnough)) ids.push(id)
  }
  return sortIdsAscending(ids)
}

export function clockwiseIdDistance(from: DhtId, to: DhtId, size: number): number {
  return (to - from + size) % size
}

export function firstNodeAtOrAfter({ nodes }: PracticeRing, id: DhtId): DhtId {
  return findKeyOwner(id, nodes) as DhtId
}

export function lastNodeBefore({ nodes }: Pick<PracticeRing, 'nodes'>, id: DhtId): DhtId {
  return nodes.findLast((node) => node < id) ?? (nodes.at(-1) as DhtId)
}

/** Whether the node before `id` is closer than its owner, so that choosing the nearest node is a mistake. */
export function isPredecessorCloserThanOwner(ring: PracticeRing, id: DhtId): boolean {
  const size = 2 ** ring.bits
  return (
    clockwiseIdDistance(lastNodeBefore(ring, id), id, size) <
    clockwiseIdDistance(id, firstNodeAtOrAfter(ring, id), size)
  )
}

/**
 * Returns a node's correct finger table. It is used only to choose and explain a problem. The expected answer comes
 * from running the protocol.
 */
export function fingersOnPracticeRing(ring: PracticeRing, node: DhtId): DhtId[] {
  return inclusiveIntegerRange(0, ring.bits - 1).map((i) =>
    firstNodeAtOrAfter(ring, fingerStart(node, i, 2 ** ring.bits)),
  )
}
