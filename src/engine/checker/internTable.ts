import { toCanonicalJson } from '../text/canonical.ts'
import { ESTIMATED_HEAP_BYTES, type MemoryBudget } from './memoryBudget.ts'

/**
 * Assigns small integer ids to values. Equal values get the same id, so a state can be stored as an array of integers.
 */
export class ValueInterningTable<V> {
  readonly values: V[] = []
  readonly #numbers = new Map<string, number>()
  readonly #memory: MemoryBudget | undefined

  constructor(memory?: MemoryBudget) {
    this.#memory = memory
  }

  /**
   * Returns the id of a value, and adds the value if it is new.
   * @param text The key for comparing values. Pass it if only part of the value matters.
   */
  numberOf(value: V, text: string = toCanonicalJson(value)): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    this.#memory?.allocate(ESTIMATED_HEAP_BYTES.interned(text.length))
    const number = this.values.length
    this.#numbers.set(text, number)
    this.values.push(value)
    return number
  }

  get(number: number): V {
    return this.values[number] as V
  }
}
