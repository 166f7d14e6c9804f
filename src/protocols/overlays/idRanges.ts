import type { RandomStream } from '../../engine/kernel/random.ts'
import { pickDistinctRandomIntegers } from '../dht/distinctIntegers.ts'
import { type DhtId, findKeyOwnerIndex } from '../dht/identifiers.ts'

/** A range of `size` consecutive IDs that starts at `low`. */
export interface IdRange {
  readonly low: DhtId
  readonly size: number
}

export const isInIdRange = (id: DhtId, { low, size }: IdRange): boolean => id >= low && id < low + size

const countBelow = (sorted: readonly DhtId[], id: DhtId): number =>
  id > (sorted.at(-1) ?? -1) ? sorted.length : findKeyOwnerIndex(id, sorted)

export const countIdsInRange = (sorted: readonly DhtId[], { low, size }: IdRange): number =>
  countBelow(sorted, low + size) - countBelow(sorted, low)

export const listIdsInRange = (sorted: readonly DhtId[], { low, size }: IdRange): DhtId[] =>
  sorted.slice(countBelow(sorted, low), countBelow(sorted, low + size))

/** Returns a random sample of at most `maxCount` of the nodes in a range. */
export function sampleIdsInRange(
  sorted: readonly DhtId[],
  range: IdRange,
  maxCount: number,
  random: RandomStream,
): DhtId[] {
  const first = countBelow(sorted, range.low)
  const count = countIdsInRange(sorted, range)
  if (count <= maxCount) return sorted.slice(first, first + count)
  return Array.from(pickDistinctRandomIntegers(maxCount, count, random), (i) => sorted[first + i] as DhtId)
}
