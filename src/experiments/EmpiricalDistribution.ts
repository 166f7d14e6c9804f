import { bisectRight, quickselect } from 'd3-array'
import type { YieldToEventLoop } from './experiment.ts'

/** The number of values to process before yielding to the event loop. They take at most a few milliseconds. */
const VALUES_PER_YIELD = 131_072
/** The low bits of a 32-bit float that do not affect its bucket. Values in one bucket differ by at most 0.1%. */
const IGNORED_BITS = 13
const BUCKET_COUNT = 2 ** (31 - IGNORED_BITS)

/**
 * A large sample of values, with its exact cumulative distribution and percentiles. The values are grouped into buckets
 * of similar values, so a query examines only one bucket. This is several times as fast as sorting the values.
 */
export class EmpiricalDistribution {
  /** The values, bucket by bucket in ascending order. The values within a bucket are in no particular order. */
  readonly #values: Float64Array
  /** For each bucket, the index in `#values` after its last value. */
  readonly #ends: Int32Array
  readonly size: number

  private constructor(values: Float64Array, ends: Int32Array) {
    this.#values = values
    this.#ends = ends
    this.size = values.length
  }

  /**
   * Builds the distribution, and calls `yieldControl` regularly with the progress. There must be at least one value,
   * and no value may be negative or NaN.
   */
  static async of(values: Float64Array, yieldControl: YieldToEventLoop): Promise<EmpiricalDistribution> {
    const forEachSlice = async (progressBefore: number, visit: (slice: Float64Array) => void) => {
      for (let from = 0; from < values.length; from += VALUES_PER_YIELD) {
        visit(values.subarray(from, from + VALUES_PER_YIELD))
        await yieldControl(progressBefore + Math.min(1, (from + VALUES_PER_YIELD) / values.length) / 2)
      }
    }
    // A counting sort by bucket. `positions` is reused: it first holds each bucket's size, then its start index, and
    // finally its end index.
    const positions = new Int32Array(BUCKET_COUNT)
    const grouped = new Float64Array(values.length)
    await forEachSlice(0, (slice) => countBucketSizes(slice, positions))
    convertSizesToStarts(positions)
    await forEachSlice(0.5, (slice) => copyToBuckets(slice, positions, grouped))
    return new EmpiricalDistribution(grouped, positions)
  }

  /** Returns the fraction of the values that are at most x. */
  fractionAtMost(x: number): number {
    const bucket = bucketOf(Math.max(0, x))
    const start = this.#ends[bucket - 1] ?? 0
    const end = this.#ends[bucket] as number
    let count = start
    for (let i = start; i < end; i++) if ((this.#values[i] as number) <= x) count++
    return count / this.size
  }

  /** Returns the points of the distribution function at the given x values. */
  curveAt(xs: readonly number[]): [x: number, y: number][] {
    return xs.map((x) => [x, this.fractionAtMost(x)])
  }

  /** Returns the percentile by the nearest-rank method. `share` must be greater than 0 and at most 1. */
  percentile(share: number): number {
    const index = Math.max(1, Math.ceil(share * this.size)) - 1
    const bucket = bisectRight(this.#ends, index)
    quickselect(this.#values, index, this.#ends[bucket - 1] ?? 0, (this.#ends[bucket] as number) - 1)
    return this.#values[index] as number
  }
}

const float = new Float32Array(1)
const floatBits = new Int32Array(float.buffer)

/** Returns a value's bucket: the high bits of its 32-bit float encoding. A larger value never has a lower bucket. */
function bucketOf(value: number): number {
  float[0] = value
  return ((floatBits[0] as number) >> IGNORED_BITS) & (BUCKET_COUNT - 1)
}

function countBucketSizes(values: Float64Array, sizes: Int32Array): void {
  for (let i = 0; i < values.length; i++) {
    const bucket = bucketOf(values[i] as number)
    sizes[bucket] = (sizes[bucket] as number) + 1
  }
}

function convertSizesToStarts(positions: Int32Array): void {
  let start = 0
  for (let bucket = 0; bucket < positions.length; bucket++) {
    const size = positions[bucket] as number
    positions[bucket] = start
    start += size
  }
}

/** Copies each value to the next free position of its bucket in `target`. */
function copyToBuckets(values: Float64Array, positions: Int32Array, target: Float64Array): void {
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as number
    const bucket = bucketOf(value)
    const position = positions[bucket] as number
    target[position] = value
    positions[bucket] = position + 1
  }
}
