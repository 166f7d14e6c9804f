import type { ByteString } from '../../../engine/input/utf8.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { sortKeysInDefaultOrder } from '../../../protocols/mapreduce/data/keys.ts'
import { parseKeysWithValues, parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { sortKeysIntoGroups } from '../../../protocols/mapreduce/data/shuffleRules.ts'
import type { KeyValuePair, ReduceAttempt, UserJobFunctions, ValueOfPair } from '../../../protocols/mapreduce/state.ts'
import {
  catchUserFunctionError,
  tryRunWithinSandboxWorkLimit,
} from '../../../protocols/mapreduce/user-functions/sandbox.ts'

/** One call of reduce. */
export interface ReduceCall {
  /** The key that reduce received. */
  readonly key: ByteString
  /** That key, and the other keys that the job's compare function finds equal to it. */
  readonly keys: readonly ByteString[]
  readonly values: readonly ValueOfPair[]
  readonly output: readonly KeyValuePair[]
}

/**
 * The reduce calls of each attempt. The cache key is the attempt's list of fetched partitions, which no longer changes
 * once reduce has run.
 */
const groupCache = new WeakMap<ReduceAttempt['pieces'], readonly ReduceCall[]>()

/** Returns the calls of reduce in an attempt, in order. Returns undefined if reduce has not run yet. */
export function findReduceCallsOfAttempt(
  { grouped, output, rowsPerGroup, pieces }: ReduceAttempt,
  own: UserJobFunctions | undefined,
): readonly ReduceCall[] | undefined {
  if (grouped === null) return undefined
  return getOrCompute(groupCache, pieces, () => {
    const rows = parsePairs(output ?? '')
    const counts = rowsPerGroup?.split(',').map(Number)
    const equalKeys = findEqualKeys(pieces, own)
    let next = 0
    return parseKeysWithValues(grouped).map(([key, values], i) => {
      const first = next
      next += counts?.[i] ?? (rows[next]?.[0] === key ? 1 : 0)
      return { key, keys: equalKeys.get(key) ?? [key], values, output: rows.slice(first, next) }
    })
  })
}

/**
 * Groups the keys that the job's compare function treats as equal, and indexes each group by its first key. This is
 * fast, because the sandbox has cached the result of the reducer's own sort.
 */
function findEqualKeys(pieces: ReduceAttempt['pieces'], own: UserJobFunctions | undefined): Map<unknown, ByteString[]> {
  if (own?.compare === undefined) return new Map()
  const keys = new Set(pieces.flatMap(({ data }) => parsePairs(data).map(([key]) => key)))
  const groups = catchUserFunctionError(() => sortKeysIntoGroups(keys, own))
  return new Map(Array.isArray(groups) ? groups.map((group) => [group[0], group]) : [])
}

/** The figure runs a compare function while it draws, so the sort must take only a few milliseconds. */
const PREVIEW_SORT_LIMITS = { keys: 200, work: 5_000_000 } as const

/**
 * Orders the keys of a reducer that has not sorted them yet. If the job's compare function fails or would take too
 * long, the keys stay in the order in which they arrived.
 */
export function sortReducerKeysForDisplay(
  keys: readonly ByteString[],
  own: UserJobFunctions | undefined,
): readonly ByteString[] {
  if (own?.compare === undefined) return sortKeysInDefaultOrder(keys)
  let ordered = keys
  if (keys.length > PREVIEW_SORT_LIMITS.keys) return ordered
  tryRunWithinSandboxWorkLimit(PREVIEW_SORT_LIMITS.work, () => {
    const groups = catchUserFunctionError(() => sortKeysIntoGroups(keys, own))
    if (Array.isArray(groups)) ordered = groups.flat()
  })
  return ordered
}
