import type { Id } from '../dht/identifiers.ts'

/**
 * The finger tables of all nodes in ascending order. The start n + 2^i of finger i moves up with n, so its finger
 * does, too: all tables together cost one sweep over the ring for each i.
 */
export class FingerSweep {
  readonly #ids: readonly Id[]
  readonly #size: number
  /** For each i: how far finger i has come, in positions that go on counting after one turn. */
  readonly #at: number[]

  constructor(ids: readonly Id[], bits: number) {
    this.#ids = ids
    this.#size = 2 ** bits
    this.#at = Array.from({ length: bits }, () => 0)
  }

  /** The table of the next node, which is `id`. */
  next(id: Id): Id[] {
    // Of its exact length from the start: a list that grows keeps room to spare, and there may be a million.
    return this.#at.map((_, i) => this.#finger(i, id + 2 ** i))
  }

  /** Whether `fingers` is the complete and correct table of the next node, which is `id`. */
  matches(id: Id, fingers: readonly Id[]): boolean {
    for (let i = 0, distance = 1; i < this.#at.length; i++, distance *= 2) {
      if (fingers[i] !== this.#finger(i, id + distance)) return false
    }
    return true
  }

  /** The first node from `start` on; starts that are asked for one after the other never go back. */
  #finger(i: number, start: Id): Id {
    let at = this.#at[i] as number
    while (this.#unrolled(at) < start) at++
    this.#at[i] = at
    return this.#ids[at % this.#ids.length] as Id
  }

  #unrolled(position: number): number {
    const count = this.#ids.length
    return (this.#ids[position % count] as Id) + (position < count ? 0 : this.#size)
  }
}

/** The live nodes whose finger table is incomplete or has a stale entry. `live` is ascending. */
export function nodesWithWrongFingers(live: readonly Id[], bits: number, fingersOf: (id: Id) => readonly Id[]): Id[] {
  const sweep = new FingerSweep(live, bits)
  return live.filter((id) => !sweep.matches(id, fingersOf(id)))
}
