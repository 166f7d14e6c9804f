import { type DhtId, findKeyOwner, findKeyOwnerIndex } from '../dht/identifiers.ts'

/**
 * Returns the node that stores a key under modulo hashing (CS162 slide 8). With nodes 1 to M, it is (key mod M) + 1.
 */
export function nodeByModuloHashing(key: number, nodes: number): number {
  return (key % nodes) + 1
}

/** Returns the keys that move under modulo hashing when the node count changes from `before` to `after` (slide 8). */
export function keysMovedByModuloHashing(keys: readonly number[], before: number, after: number): number[] {
  return keys.filter((key) => nodeByModuloHashing(key, before) !== nodeByModuloHashing(key, after))
}

/**
 * Returns the keys that move under consistent hashing when the nodes change from `before` to `after` (slide 9). Both
 * lists must be ascending.
 */
export function keysMovedByConsistentHashing(
  keys: readonly DhtId[],
  before: readonly DhtId[],
  after: readonly DhtId[],
): DhtId[] {
  return keys.filter((key) => findKeyOwner(key, before) !== findKeyOwner(key, after))
}

/**
 * Returns the first and last identifier that a node owns: from just after its predecessor up to its own identifier
 * (slide 10: "node 8 maps keys [5, 8]"). If the range wraps around, `first` is larger than `last`. `sorted` must
 * contain `node`.
 */
export function ownedKeyRange(
  node: DhtId,
  sorted: readonly DhtId[],
  size: number,
): readonly [first: DhtId, last: DhtId] {
  const before = sorted.at(findKeyOwnerIndex(node, sorted) - 1) as DhtId
  return [(before + 1) % size, node]
}
