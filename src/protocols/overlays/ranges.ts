import type { RandomStream } from '../../engine/kernel/random.ts'
import { distinct } from '../dht/distinct.ts'
import { type Id, ownerIndex } from '../dht/identifiers.ts'

/** A range of `size` consecutive IDs that starts at `low`. */
export interface IdRange {
  readonly low: Id
  readonly size: number
}

export const isIn = (id: Id, { low, size }: IdRange): boolean => id >= low && id < low + size

const countBelow = (sorted: readonly Id[], id: Id): number =>
  id > (sorted.at(-1) ?? -1) ? sorted.length : ownerIndex(id, sorted)

export const countIn = (sorted: readonly Id[], { low, size }: IdRange): number =>
  countBelow(sorted, low + size) - countBelow(sorted, low)

export const nodesIn = (sorted: readonly Id[], { low, size }: IdRange): Id[] =>
  sorted.slice(countBelow(sorted, low), countBelow(sorted, low + size))

/** Returns a random sample of at most `maxCount` of the nodes in a range. */
export function drawnFrom(sorted: readonly Id[], range: IdRange, most: number, random: RandomStream): Id[] {
  const first = countBelow(sorted, range.low)
  const count = countIn(sorted, range)
  if (count <= most) return sorted.slice(first, first + count)
  return Array.from(distinct(most, count, random), (i) => sorted[first + i] as Id)
}
