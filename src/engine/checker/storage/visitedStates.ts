import { ESTIMATED_HEAP_BYTES_PER_ITEM, MemoryBudget } from '../memoryBudget.ts'
import { IntegerPairInterningTable } from './pairIndex.ts'

/**
 * A 64-bit hash of a state vector, computed as the sum of one hash per call of `add`. A sum ignores order. So numbers
 * that are added with the same `index`, such as the messages in flight, are hashed as an unordered collection.
 */
export class StateVectorHash {
  low = 0
  high = 0

  add(index: number, number: number): void {
    let a = Math.imul(number + 0x9e3779b9, 0x85ebca6b) ^ Math.imul(index + 1, 0xc2b2ae35)
    a = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d)
    a = Math.imul(a ^ (a >>> 12), 0x297a2d39)
    let b = Math.imul(a ^ number, 0x1b873593) ^ (index << 20)
    b = Math.imul(b ^ (b >>> 16), 0xcc9e2d51)
    this.low = (this.low + (a ^ (a >>> 15))) | 0
    this.high = (this.high + (b ^ (b >>> 13))) | 0
  }

  isLess(than: StateVectorHash): boolean {
    return this.low < than.low || (this.low === than.low && this.high < than.high)
  }
}

/**
 * The visited states. Each is stored as a 64-bit hash, with the transition that first reached it. Two states with the
 * same hash count as one. Among a million states, the chance of a collision is about one in 37 million.
 */
export class VisitedStateSet {
  readonly #hashes: IntegerPairInterningTable
  /** Two numbers for each state: the index of its parent, and the transition from the parent. */
  #origins = new Float64Array(1024)
  readonly #memory: MemoryBudget

  constructor(memory = new MemoryBudget()) {
    this.#hashes = new IntegerPairInterningTable(memory)
    this.#memory = memory
  }

  get size(): number {
    return this.#hashes.size
  }

  /** Returns the index of a state. A new state is appended and gets the highest index. */
  add({ low, high }: StateVectorHash, parent: number, event: number): number {
    const { size } = this.#hashes
    const index = this.#hashes.add(low, high)
    if (index < size) return index
    if (2 * index === this.#origins.length) {
      const longer = new Float64Array(2 * this.#origins.length)
      longer.set(this.#origins)
      this.#origins = longer
    }
    this.#origins[2 * index] = parent
    this.#origins[2 * index + 1] = event
    this.#memory.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.state)
    return index
  }

  /** Returns the transitions from the initial state to this state, in order. */
  pathTo(index: number): number[] {
    const events: number[] = []
    for (let at = index; (this.#origins[2 * at] as number) >= 0; at = this.#origins[2 * at] as number)
      events.push(this.#origins[2 * at + 1] as number)
    return events.reverse()
  }
}
