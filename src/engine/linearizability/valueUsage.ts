import type { RegisterOperation } from './registerOperation.ts'

/** How the remaining operations use one value of a register. */
interface Counts {
  /** The number of operations that may read or depend on the value. */
  possibleReads: number
  /** The number of operations that must read the value, because their results are known. */
  requiredReads: number
  /** The number of operations that may write the value. */
  writes: number
  /** The call time of the last operation that must read the value. */
  lastRequiredReadCall: number
}

/**
 * Counts which values the remaining operations of a linearization search still read, and which they can still write.
 */
export class RemainingReadsAndWritesByValue {
  readonly #counts = new Map<string | null, Counts>()
  /**
   * Whether the history has a failed compare-and-set. Its failure can be explained by any value except the expected
   * one, so every value then counts as possibly read.
   */
  readonly #isAnyWanted: boolean

  constructor(operations: readonly RegisterOperation[]) {
    this.#isAnyWanted = operations.some((operation) => operation.do === 'cas' && operation.ok === false)
    for (const operation of operations) this.add(operation)
  }

  add(operation: RegisterOperation): void {
    this.#count(operation, 1)
  }

  remove(operation: RegisterOperation): void {
    this.#count(operation, -1)
  }

  isWanted(value: string | null): boolean {
    return this.#isAnyWanted || (this.#counts.get(value)?.possibleReads ?? 0) > 0
  }

  /**
   * Whether linearizing `next` now would lose `value` for good. This is the case if `next` overwrites the value,
   * another operation must still read it, and no remaining operation writes it again.
   */
  isLostWith(next: RegisterOperation, value: string | null): boolean {
    const counts = this.#counts.get(value)
    if (counts === undefined || next.value === value) return false
    const own = next.do === 'cas' && next.return !== null ? 1 : 0
    return counts.requiredReads > own && counts.writes === 0
  }

  /** Returns the call time of the last operation that must read the value, even if it is already linearized. */
  lastNeedOf(value: string | null): number {
    return this.#counts.get(value)?.lastRequiredReadCall ?? Number.NEGATIVE_INFINITY
  }

  #count(operation: RegisterOperation, by: 1 | -1): void {
    if (operation.do !== 'get' && !(operation.do === 'cas' && operation.ok === false))
      this.#of(operation.value).writes += by
    if (operation.do === 'put' || (operation.do === 'cas' && operation.ok === false)) return
    const counts = this.#of(operation.do === 'get' ? operation.value : operation.expect)
    counts.possibleReads += by
    if (operation.return === null) return
    counts.requiredReads += by
    counts.lastRequiredReadCall = Math.max(counts.lastRequiredReadCall, operation.call)
  }

  #of(value: string | null): Counts {
    let counts = this.#counts.get(value)
    if (counts === undefined) {
      counts = { possibleReads: 0, requiredReads: 0, writes: 0, lastRequiredReadCall: Number.NEGATIVE_INFINITY }
      this.#counts.set(value, counts)
    }
    return counts
  }
}
