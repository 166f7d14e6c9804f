import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { updateSetMembership } from '../../collections.ts'
import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import type { ChordState } from '../messages.ts'
import { nodesWithWrongFingers } from './fingerSweep.ts'
import type { CircularIdSet } from './idCircle.ts'

/**
 * Checks the `FingersCorrect` property without reading every finger table after each step. If a step changes one table,
 * only that table is checked again. If a node joins, crashes or recovers, the tables with a finger that is affected are
 * checked again: O(log n) tables on average.
 */
export class FingerCorrectnessTracker {
  readonly #world: World<ChordState>
  readonly #live: CircularIdSet
  readonly #bits: number
  readonly #size: number
  /**
   * The last seen finger table of each live node. A node never edits its table in place, so `===` is enough to detect a
   * change.
   */
  readonly #tables = new Map<DhtId, readonly DhtId[]>()
  readonly #wrongNodes: Set<DhtId>

  /** @param live The set of live nodes. The caller must bring it up to date before each call of `update`. */
  constructor(world: World<ChordState>, live: CircularIdSet, bits: number) {
    this.#world = world
    this.#live = live
    this.#bits = bits
    this.#size = 2 ** bits
    for (const id of live.ids) this.#tables.set(id, (world.state(id) as ChordState).fingers)
    this.#wrongNodes = new Set(nodesWithWrongFingers(live.ids, bits, (id) => this.#tables.get(id) ?? []))
  }

  get areAllCorrect(): boolean {
    return this.#wrongNodes.size === 0
  }

  /** @param touched the nodes that may have changed since the last call. */
  update(touched: Iterable<DhtId>): void {
    let affected: Set<DhtId> | undefined
    for (const id of touched) {
      const before = this.#tables.get(id)
      const table = isNodeUp(this.#world, id) ? this.#world.state(id)?.fingers : undefined
      if (table === before) continue
      if (table === undefined) this.#tables.delete(id)
      else this.#tables.set(id, table)
      affected ??= new Set()
      affected.add(id)
      if (table === undefined || before === undefined) this.#addNodesPointingAt(id, affected)
    }
    for (const id of affected ?? []) {
      const table = this.#tables.get(id)
      updateSetMembership(table !== undefined && !this.#isCorrect(id, table), this.#wrongNodes, id)
    }
  }

  /**
   * Adds to `nodes` each live node with a finger that starts in (p, `id`], where p is the live node before `id`. These
   * are the fingers that must point to node `id` whenever it is alive.
   */
  #addNodesPointingAt(id: DhtId, nodes: Set<DhtId>): void {
    const live = this.#live
    const predecessor = live.before(id)
    if (predecessor === undefined) return
    for (let distance = 1; distance < this.#size; distance *= 2) {
      const low = (predecessor - distance + this.#size) % this.#size
      const high = (id - distance + this.#size) % this.#size
      const first = live.indexAtOrAfter(low + 1)
      for (let offset = 0; offset < live.size; offset++) {
        const node = live.at(first + offset) as DhtId
        if (!inHalfOpenInterval(node, low, high)) break
        nodes.add(node)
      }
    }
  }

  #isCorrect(id: DhtId, table: readonly DhtId[]): boolean {
    let owner = this.#live.after(id) as DhtId
    for (let i = 0, distance = 1; i < this.#bits; i++, distance *= 2) {
      const start = (id + distance) % this.#size
      // Most fingers point to the same node as the finger before them, so they need no new search.
      if (!inHalfOpenInterval(start, id, owner)) owner = this.#live.atOrAfter(start) as DhtId
      if (table[i] !== owner) return false
    }
    return true
  }
}
