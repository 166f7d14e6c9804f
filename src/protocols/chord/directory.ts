import { type Id, ownerIndex, ownerOf } from '../dht/identifiers.ts'

/** The naive assignment (CS162 slide 8): with nodes 1 .. M, a key is stored on node `key mod M + 1`. */
export function moduloNode(key: number, nodes: number): number {
  return (key % nodes) + 1
}

/**
 * Returns the keys that move under the naive assignment when the node count changes from `before` to `after` (slide 8).
 */
export function movedByModulo(keys: readonly number[], before: number, after: number): number[] {
  return keys.filter((key) => moduloNode(key, before) !== moduloNode(key, after))
}

/**
 * Returns the keys that move under consistent hashing when the nodes change from `before` to `after` (slide 9). Both
 * lists must be ascending.
 */
export function movedByHashing(keys: readonly Id[], before: readonly Id[], after: readonly Id[]): Id[] {
  return keys.filter((key) => ownerOf(key, before) !== ownerOf(key, after))
}

/**
 * Returns the first and last identifier that a node owns: from just after its predecessor up to its own identifier
 * (slide 10: "node 8 maps keys [5, 8]"). If the range wraps around, `first` is larger than `last`. `sorted` must
 * contain `node`.
 */
export function rangeOf(node: Id, sorted: readonly Id[], size: number): readonly [first: Id, last: Id] {
  const before = sorted[(ownerIndex(node, sorted) - 1 + sorted.length) % sorted.length] as Id
  return [(before + 1) % size, node]
}
