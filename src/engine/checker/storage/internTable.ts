import { ESTIMATED_HEAP_BYTES_PER_ITEM, type MemoryBudget } from '../memoryBudget.ts'
import { deduplicateAndCountNewBytes, hashData, isEqualData } from './plainData.ts'

const NO_ID = -1

/**
 * Assigns small integer ids to values. Equal values get the same id, so a state can be stored as an array of integers.
 */
export class ValueInterningTable<V> {
  readonly values: V[] = []
  readonly #keys: unknown[] = []
  /** The ids with the same hash form a linked list, which starts with the newest id. */
  readonly #newestByHash = new Map<number, number>()
  readonly #olderWithSameHash: number[] = []
  readonly #memory: MemoryBudget | undefined

  constructor(memory?: MemoryBudget) {
    this.#memory = memory
  }

  /**
   * Returns the id of a value, and adds the value if it is new. The caller must not change the value afterward.
   * @param key The data to compare. Pass it if only part of the value matters.
   * @param earlier A stored value that is similar. A new value shares its unchanged parts with it, to save memory.
   */
  numberOf(value: V, key: unknown = value, earlier?: V): number {
    // Shorten the hash to 30 bits, because V8 (the JavaScript engine) stores such integers without a heap allocation.
    const hash = hashData(key) >> 2
    const newest = this.#newestByHash.get(hash) ?? NO_ID
    for (let id = newest; id !== NO_ID; id = this.#olderWithSameHash[id] as number)
      if (isEqualData(key, this.#keys[id])) return id
    const bytes =
      deduplicateAndCountNewBytes(value, earlier) + deduplicateAndCountNewBytes(key, key === value ? key : undefined)
    this.#memory?.allocate(ESTIMATED_HEAP_BYTES_PER_ITEM.cacheEntry + bytes)
    this.#newestByHash.set(hash, this.values.length)
    this.#olderWithSameHash.push(newest)
    this.#keys.push(key)
    return this.values.push(value) - 1
  }

  keyOf(number: number): unknown {
    return this.#keys[number]
  }

  get(number: number): V {
    return this.values[number] as V
  }
}
