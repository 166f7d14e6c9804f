import type { MemoryBudget } from '../memoryBudget.ts'
import { mixBits } from './plainData.ts'

/** A slot holds the two numbers of a pair, and then the pair's index plus one. A free slot holds zeros. */
const SLOT_LENGTH = 3
const INITIAL_SLOTS = 64
const MAX_LOAD = 0.7

/**
 * Assigns the indices 0, 1, 2, … to pairs of 32-bit integers, in the order in which the pairs are added. It is an
 * open-addressing hash table in one typed array, so a lookup allocates nothing and usually reads one cache line.
 */
export class IntegerPairInterningTable {
  size = 0
  #slots = new Int32Array(SLOT_LENGTH * INITIAL_SLOTS)
  #slotMask = INITIAL_SLOTS - 1
  readonly #memory: MemoryBudget

  constructor(memory: MemoryBudget) {
    this.#memory = memory
  }

  /** Returns the index of a pair. A new pair gets the highest index. */
  add(first: number, second: number): number {
    const at = this.#findSlot(first, second)
    const known = this.#slots[at + 2] as number
    if (known !== 0) return known - 1
    this.#fill(at, first, second, ++this.size)
    if (this.size > MAX_LOAD * this.#slotMask) this.#grow()
    return this.size - 1
  }

  /** Returns the position of the pair's slot, or of the free slot in which the pair belongs. */
  #findSlot(first: number, second: number): number {
    const slots = this.#slots
    for (let slot = mixBits(first + mixBits(second)); ; slot++) {
      const at = SLOT_LENGTH * (slot & this.#slotMask)
      if (slots[at + 2] === 0 || (slots[at] === first && slots[at + 1] === second)) return at
    }
  }

  #fill(at: number, first: number, second: number, indexPlusOne: number): void {
    this.#slots[at] = first
    this.#slots[at + 1] = second
    this.#slots[at + 2] = indexPlusOne
  }

  #grow(): void {
    const old = this.#slots
    this.#memory.allocate(2 * old.byteLength)
    this.#slots = new Int32Array(2 * old.length)
    this.#slotMask = 2 * this.#slotMask + 1
    for (let at = 0; at < old.length; at += SLOT_LENGTH) {
      if (old[at + 2] === 0) continue
      const first = old[at] as number
      const second = old[at + 1] as number
      this.#fill(this.#findSlot(first, second), first, second, old[at + 2] as number)
    }
    this.#memory.release(old.byteLength)
  }
}
