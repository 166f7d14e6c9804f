import { updateSetMembership } from '../../collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { ChordKeyValueStore } from '../messages.ts'
import type { ChordRingTopology } from './ringTopology.ts'

/**
 * Tracks the keys on all nodes, live or not, and in messages in flight. Detects keys that a lookup around the ring
 * would not find.
 */
export class KeyLocationTracker {
  readonly #ring: ChordRingTopology
  /** Returns the keys that a node stores. */
  readonly #storeOf: (id: DhtId) => ChordKeyValueStore | undefined
  /** For each key, the number of its copies: on nodes, and in messages that are in flight. */
  readonly #copies = new Map<DhtId, number>()
  readonly #unreachable = new Set<DhtId>()
  #signature = ''

  constructor(ring: ChordRingTopology, storeOf: (id: DhtId) => ChordKeyValueStore | undefined) {
    this.#ring = ring
    this.#storeOf = storeOf
  }

  get isEmpty(): boolean {
    return this.#copies.size === 0
  }

  /** Whether some key is missing from the ring member at which its lookup ends. */
  get hasUnreachableKey(): boolean {
    if (this.isEmpty) return false
    const { signature } = this.#ring
    if (signature !== this.#signature) for (const key of this.#copies.keys()) this.#checkReachable(key)
    this.#signature = signature
    return this.#unreachable.size > 0
  }

  /** Records that the keys of one node or message changed from `before` to `after`. */
  replace(before: ChordKeyValueStore, after: ChordKeyValueStore): void {
    if (before === after) return
    for (const key in after) if (!(key in before)) this.#count(Number(key), 1)
    for (const key in before) if (!(key in after)) this.#count(Number(key), -1)
  }

  #count(key: DhtId, delta: 1 | -1): void {
    const copies = (this.#copies.get(key) ?? 0) + delta
    if (copies === 0) {
      this.#copies.delete(key)
      this.#unreachable.delete(key)
    } else {
      this.#copies.set(key, copies)
      this.#checkReachable(key)
    }
  }

  #checkReachable(key: DhtId): void {
    const owner = this.#ring.owner(key)
    updateSetMembership(owner === undefined || this.#storeOf(owner)?.[key] === undefined, this.#unreachable, key)
  }
}
