import { type DhtId, findKeyOwner, findKeyOwnerIndex } from '../dht/identifiers.ts'

/** The naive assignment (CS162 slide 8): with nodes 1 .. M, a key is stored on node `key mod M + 1`. */
export function nodeByModuloHashing(key: number, nodes: number): number {
  return (key % nodes) + 1
}

/**
 * Returns the keys that move under the naive assignment when the node count changes from `before` to `after` (slide 8).
 */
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
  const before = sorted[(findKeyOwnerIndex(node, sorted) - 1 + sorted.length) % sorted.length] as DhtId
  return [(before + 1) % size, node]
}
