import { createArray } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'

/**
 * Computes the correct finger tables of all nodes, from the lowest identifier to the highest. From one node to the
 * next, the target of finger i can only stay the same or move clockwise. So each search for finger i continues where
 * the previous node's search ended.
 */
export class IdealFingerTableCalculator {
  readonly #ids: readonly DhtId[]
  readonly #size: number
  /**
   * For each finger i, the position in `#ids` at which the last search ended. A position past the end of `#ids` means
   * that the search has wrapped around the ring.
   */
  readonly #at: number[]

  constructor(ids: readonly DhtId[], bits: number) {
    this.#ids = ids
    this.#size = 2 ** bits
    this.#at = createArray(bits, () => 0)
  }

  /** Returns the correct finger table of node `id`. Nodes must be passed in ascending order. */
  next(id: DhtId): DhtId[] {
    // `map` allocates exactly the needed length. `push` would reserve spare space, which adds up over a million tables.
    return this.#at.map((_, i) => this.#finger(i, id + 2 ** i))
  }

  /** Whether `fingers` is the complete and correct table of node `id`. Nodes must be passed in ascending order. */
  matches(id: DhtId, fingers: readonly DhtId[]): boolean {
    for (let i = 0, distance = 1; i < this.#at.length; i++, distance *= 2) {
      if (fingers[i] !== this.#finger(i, id + distance)) return false
    }
    return true
  }

  /**
   * Returns the first node at or after `start`. `start` must not be smaller than in the previous call with the same
   * `i`.
   */
  #finger(i: number, start: DhtId): DhtId {
    let at = this.#at[i] as number
    while (this.#unrolled(at) < start) at++
    this.#at[i] = at
    return this.#ids[at % this.#ids.length] as DhtId
  }

  #unrolled(position: number): number {
    const count = this.#ids.length
    return (this.#ids[position % count] as DhtId) + (position < count ? 0 : this.#size)
  }
}

/** The live nodes whose finger table is incomplete or has a stale entry. `live` is ascending. */
export function nodesWithWrongFingers(
  live: readonly DhtId[],
  bits: number,
  fingersOf: (id: DhtId) => readonly DhtId[],
): DhtId[] {
  const sweep = new IdealFingerTableCalculator(live, bits)
  return live.filter((id) => !sweep.matches(id, fingersOf(id)))
}
