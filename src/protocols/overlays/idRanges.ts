import type { RandomStream } from '../../engine/kernel/random.ts'
import { pickDistinctRandomIntegers } from '../dht/distinctIntegers.ts'
import { countIdsBelow, type DhtId } from '../dht/identifiers.ts'

/** A range of `size` consecutive IDs that starts at `low`. */
export interface IdRange {
  readonly low: DhtId
  readonly size: number
}

export const isInIdRange = (id: DhtId, { low, size }: IdRange): boolean => id >= low && id < low + size

export const countIdsInRange = (sorted: readonly DhtId[], { low, size }: IdRange): number =>
  countIdsBelow(low + size, sorted) - countIdsBelow(low, sorted)

export const listIdsInRange = (sorted: readonly DhtId[], { low, size }: IdRange): DhtId[] =>
  sorted.slice(countIdsBelow(low, sorted), countIdsBelow(low + size, sorted))

/** Returns a random sample of at most `maxCount` of the nodes in a range. */
export function sampleIdsInRange(
  sorted: readonly DhtId[],
  range: IdRange,
  maxCount: number,
  random: RandomStream,
): DhtId[] {
  const first = countIdsBelow(range.low, sorted)
  const count = countIdsInRange(sorted, range)
  if (count <= maxCount) return sorted.slice(first, first + count)
  return Array.from(pickDistinctRandomIntegers(maxCount, count, random), (i) => sorted[first + i] as DhtId)
}
