// Positions on a ring from which lessons and problems choose their nodes and keys.
import { createArray } from '../../engine/text/collections.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { clockwiseIdDistance, firstNodeAtOrAfter, lastNodeBefore, type PracticeRing } from './ring.ts'

/** Returns the `count` nodes that follow `node` clockwise. */
export const listNodesAfter = ({ nodes }: PracticeRing, node: DhtId, count: number): DhtId[] =>
  createArray(count, (i) => nodes[(nodes.indexOf(node) + 1 + i) % nodes.length] as DhtId)

/** Returns the number of identifiers that the owner of `id` is responsible for. */
export function sizeOfRangeAround(ring: PracticeRing, id: DhtId): number {
  const size = 2 ** ring.bits
  return clockwiseIdDistance(lastNodeBefore(ring, id), firstNodeAtOrAfter(ring, id), size) || size
}

/** Returns the identifier in the middle of each node's range. It is the node's own if the range has no other. */
export const listMiddlesOfRanges = (ring: PracticeRing): DhtId[] =>
  ring.nodes.map((node) => (lastNodeBefore(ring, node) + Math.ceil(sizeOfRangeAround(ring, node) / 2)) % 2 ** ring.bits)

/** Returns the first candidate with the highest scores. An earlier score outweighs all later ones. */
export function chooseBest<Item>(
  candidates: readonly Item[],
  score: (item: Item) => readonly (number | boolean)[],
): Item {
  const scored = candidates.map((item) => ({ item, scores: score(item).map(Number) }))
  return scored.reduce((best, other) => {
    const difference = other.scores.map((value, i) => value - (best.scores[i] ?? 0)).find((value) => value !== 0)
    return (difference ?? 0) > 0 ? other : best
  }).item
}
