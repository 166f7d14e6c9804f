import { bisectRight } from 'd3-array'
import type { YieldToEventLoop } from './experiment.ts'

/** The number of values that are sorted at once, which takes a few milliseconds. */
const SORT_SLICE_SIZE = 65_536

/**
 * A large sample of values, with its exact cumulative distribution and percentiles. The values are kept in small
 * slices, and each slice is sorted separately. Sorting them all at once would block the thread for too long.
 */
export class EmpiricalDistribution {
  readonly #slices: readonly Float64Array[]
  readonly size: number

  private constructor(slices: readonly Float64Array[], size: number) {
    this.#slices = slices
    this.size = size
  }

  /**
   * Takes ownership of the array and sorts it in place. `yieldControl` is called between slices with the progress.
   * There must be at least one value, and no value may be negative or NaN.
   */
  static async of(values: Float64Array, yieldControl: YieldToEventLoop): Promise<EmpiricalDistribution> {
    const slices: Float64Array[] = []
    for (let from = 0; from < values.length; from += SORT_SLICE_SIZE) {
      slices.push(sort(values.subarray(from, from + SORT_SLICE_SIZE)))
      await yieldControl(Math.min(1, (from + SORT_SLICE_SIZE) / values.length))
    }
    return new EmpiricalDistribution(slices, values.length)
  }

  /** Returns the fraction of the values that are at most x. */
  fractionAtMost(x: number): number {
    return this.#count(x) / this.size
  }

  /** Returns the points of the distribution function at the given x values. */
  curveAt(xs: readonly number[]): [x: number, y: number][] {
    return xs.map((x) => [x, this.fractionAtMost(x)])
  }

  /** Returns the percentile by the nearest-rank method. `share` must be greater than 0 and at most 1. */
  percentile(share: number): number {
    const rank = Math.max(1, Math.ceil(share * this.size))
    let high = Math.max(...this.#slices.map((slice) => slice[slice.length - 1] as number))
    let low = Math.min(...this.#slices.map((slice) => slice[0] as number))
    if (this.#count(low) >= rank) return low
    // Binary search for the smallest number that has at least `rank` values at or below it. The search ends when no
    // floating-point number is left between `low` and `high`, and `high` is then the answer.
    for (;;) {
      const middle = low + (high - low) / 2
      if (middle <= low || middle >= high) return high
      if (this.#count(middle) >= rank) high = middle
      else low = middle
    }
  }

  #count(x: number): number {
    let count = 0
    for (const slice of this.#slices) count += bisectRight(slice, x)
    return count
  }
}

/**
 * Sorts non-negative floats in place, by reading their bits as 64-bit integers. The order is the same, but the sort is
 * almost twice as fast, because integers have no special cases such as NaN and −0.
 */
function sort(values: Float64Array): Float64Array {
  new BigInt64Array(values.buffer, values.byteOffset, values.length).sort()
  return values
}
