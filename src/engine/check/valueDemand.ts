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
export class ValueDemand {
  readonly #counts = new Map<string | null, Counts>()
  /** A failed compare-and-set depends on all values except one, so every value counts as possibly read. */
  readonly #isAnyWanted: boolean

  constructor(operations: readonly RegisterOperation[]) {
    this.#isAnyWanted = operations.some((one) => one.do === 'cas' && one.ok === false)
    for (const one of operations) this.add(one)
  }

  add(one: RegisterOperation): void {
    this.#count(one, 1)
  }

  remove(one: RegisterOperation): void {
    this.#count(one, -1)
  }

  isWanted(value: string | null): boolean {
    return this.#isAnyWanted || (this.#counts.get(value)?.possibleReads ?? 0) > 0
  }

  /**
   * Whether `next` would overwrite a value that another operation must still read and that no remaining operation
   * writes.
   */
  isLostWith(next: RegisterOperation, value: string | null): boolean {
    const counts = this.#counts.get(value)
    if (counts === undefined || next.value === value) return false
    const own = next.do === 'cas' && next.return !== null ? 1 : 0
    return counts.requiredReads > own && counts.writes === 0
  }

  /** Returns the call time of the last operation that must read the value, including operations that were removed. */
  lastNeedOf(value: string | null): number {
    return this.#counts.get(value)?.lastRequiredReadCall ?? Number.NEGATIVE_INFINITY
  }

  #count(one: RegisterOperation, by: 1 | -1): void {
    if (one.do !== 'get' && !(one.do === 'cas' && one.ok === false)) this.#of(one.value).writes += by
    if (one.do === 'put' || (one.do === 'cas' && one.ok === false)) return
    const counts = this.#of(one.do === 'get' ? one.value : one.expect)
    counts.possibleReads += by
    if (one.return === null) return
    counts.requiredReads += by
    counts.lastRequiredReadCall = Math.max(counts.lastRequiredReadCall, one.call)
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
