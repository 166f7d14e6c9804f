import { type Group, pairIn } from '../pairs.ts'
import type { Bytes, MapFunction, OwnJob, Pair, Value } from '../state.ts'
import { toBytes, toText } from '../text.ts'
import { applyCached } from './resultCache.ts'

/**
 * Returns the pairs that the user's map function emits for each record. It is called as `map(fileName, line)` for text,
 * and as `map(key, value)` for pairs.
 */
export function mapOwn(job: OwnJob, file: string, records: readonly Bytes[], how: MapFunction): Pair[][] {
  const inputs = records.map((record) => {
    if (how !== 'pairs') return [file, toText(record)]
    const [key, value] = pairIn(record)
    return [toText(key), value]
  })
  const pairs = applyCached('map', job.map, inputs) as (readonly [string, Value][])[]
  return pairs.map((emitted) => emitted.map(([key, value]) => [toBytes(key), bytesOf(value)]))
}

/**
 * Applies the user's `combine` or `reduce` function to each group. Omits groups for which the function returns nothing.
 */
export function foldOwn(job: OwnJob, name: 'combine' | 'reduce', groups: readonly Group[]): Pair[] {
  const isCombine = name === 'combine' && job.combine !== undefined
  const inputs = groups.map(([key, values]) => [toText(key), values.map(textOf)])
  const source = isCombine ? (job.combine as string) : job.reduce
  const results = applyCached(isCombine ? 'combine' : 'reduce', source, inputs) as (Value | null)[]
  return groups.flatMap(([key], i) => {
    const value = results[i] ?? null
    return value === null ? [] : [[key, bytesOf(value)] as const]
  })
}

// Both conversions keep a value's `STRING_MARK`, which only the sandbox removes.
const textOf = (value: Value): Value => (typeof value === 'number' ? value : toText(value))
const bytesOf = (value: Value): Value => (typeof value === 'number' ? value : toBytes(value))
