import { compareByteRanges } from './pairLines.ts'

/** Insertion sort is faster than a radix pass for this many ranges or fewer. */
const MAX_INSERTION_SORT_LENGTH = 24
/**
 * Bucket 0 is for the byte ranges that have no more bytes. The other 256 buckets are for the values of the next byte.
 */
const BUCKETS = 257

/**
 * Sorts distinct byte ranges with a most-significant-digit radix sort, and returns their indexes in sorted order.
 * Range `i` is in `bytes` from `starts[i]` to `ends[i]`.
 */
export function sortByteRanges(bytes: Buffer, starts: Int32Array, ends: Int32Array, count: number): Int32Array {
  const order = new Int32Array(count)
  for (let i = 0; i < count; i++) order[i] = i
  const distributed = new Int32Array(count)
  const buckets = new Uint16Array(count)
  const positions = new Int32Array(BUCKETS)
  // The slices of `order` that are still unsorted. Each slice takes three numbers: its start, its end, and the length
  // of the prefix that its ranges share. This list replaces recursion, which could overflow the call stack.
  const pending = [0, count, 0]
  while (pending.length > 0) {
    const depth = pending.pop() as number
    const to = pending.pop() as number
    const from = pending.pop() as number
    if (to - from <= MAX_INSERTION_SORT_LENGTH) {
      insertionSort(bytes, starts, ends, order, from, to, depth)
      continue
    }
    positions.fill(0)
    for (let i = from; i < to; i++) {
      const range = order[i] as number
      const at = (starts[range] as number) + depth
      const bucket = at < (ends[range] as number) ? (bytes[at] as number) + 1 : 0
      buckets[i] = bucket
      positions[bucket] = (positions[bucket] as number) + 1
    }
    for (let bucket = 0, position = from; position < to; bucket++) {
      const size = positions[bucket] as number
      positions[bucket] = position
      if (size > 1 && bucket > 0) pending.push(position, position + size, depth + 1)
      position += size
    }
    for (let i = from; i < to; i++) {
      const bucket = buckets[i] as number
      const position = positions[bucket] as number
      distributed[position] = order[i] as number
      positions[bucket] = position + 1
    }
    for (let i = from; i < to; i++) order[i] = distributed[i] as number
  }
  return order
}

function insertionSort(
  bytes: Buffer,
  starts: Int32Array,
  ends: Int32Array,
  order: Int32Array,
  from: number,
  to: number,
  depth: number,
): void {
  for (let next = from + 1; next < to; next++) {
    const range = order[next] as number
    const start = (starts[range] as number) + depth
    const end = ends[range] as number
    let at = next
    for (; at > from; at--) {
      const other = order[at - 1] as number
      if (compareByteRanges(bytes, (starts[other] as number) + depth, ends[other] as number, bytes, start, end) <= 0)
        break
      order[at] = other
    }
    order[at] = range
  }
}
