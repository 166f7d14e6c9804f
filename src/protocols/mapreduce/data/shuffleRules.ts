import type { ByteString } from '../../../engine/input/utf8.ts'
import type { Partitioner } from '../config.ts'
import type { UserJobFunctions } from '../state.ts'
import { applyUserCompare, applyUserPartition } from '../user-functions/functionCalls.ts'
import { sortKeysInDefaultOrder } from './keys.ts'
import { reducerForKey } from './partitioners.ts'

interface PartitionOptions {
  readonly own?: UserJobFunctions
  readonly partitioner: Partitioner
  readonly reducers: number
}

/**
 * Returns the reducer of each key. Like Hadoop, it does not call the job's `partition` function if there is only one
 * reducer. Throws a `UserFunctionError` if that function fails.
 */
export function reducersForKeys(
  keys: readonly ByteString[],
  { own, partitioner, reducers }: PartitionOptions,
): number[] {
  if (own?.partition !== undefined && reducers > 1) return applyUserPartition(own.partition, keys, reducers)
  return keys.map((key) => reducerForKey(key, partitioner, reducers))
}

/**
 * Sorts distinct keys and divides them into the groups that reduce receives. A group has several keys only if the job's
 * `compare` function finds them equal; they are then in the default order. Throws a `UserFunctionError` if that
 * function fails.
 */
export function sortKeysIntoGroups(keys: Iterable<ByteString>, own: UserJobFunctions | undefined): ByteString[][] {
  // Sort the built-in word count's keys as plain strings. A word may start with the byte that marks a tuple key, and
  // `sortKeysInDefaultOrder` would mistake that word for a tuple.
  const sorted = own === undefined ? [...keys].sort() : sortKeysInDefaultOrder(keys)
  return own?.compare === undefined ? sorted.map((key) => [key]) : applyUserCompare(own.compare, sorted)
}
