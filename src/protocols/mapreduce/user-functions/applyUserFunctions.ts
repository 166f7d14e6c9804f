import { decodeUtf8, encodeUtf8 } from '../data/byteStrings.ts'
import { type KeyWithValues, parsePair } from '../data/pairs.ts'
import type { ByteString, KeyValuePair, MapInputMode, UserJobFunctions, ValueOfPair } from '../state.ts'
import { runFunctionInSandboxCached } from './resultCache.ts'

/**
 * Returns the pairs that the user's map function emits for each record. It is called as `map(fileName, line)` for text,
 * and as `map(key, value)` for pairs.
 */
export function applyUserMap(
  job: UserJobFunctions,
  file: string,
  records: readonly ByteString[],
  mode: MapInputMode,
): KeyValuePair[][] {
  const inputs = records.map((record) => {
    if (mode !== 'pairs') return [file, decodeUtf8(record)]
    const [key, value] = parsePair(record)
    return [decodeUtf8(key), value]
  })
  const pairs = runFunctionInSandboxCached('map', job.map, inputs) as (readonly [string, ValueOfPair][])[]
  return pairs.map((emitted) => emitted.map(([key, value]) => [encodeUtf8(key), bytesOf(value)]))
}

/**
 * Applies the user's `combine` or `reduce` function to each group. Omits groups for which the function returns nothing.
 */
export function applyUserReduce(
  job: UserJobFunctions,
  name: 'combine' | 'reduce',
  groups: readonly KeyWithValues[],
): KeyValuePair[] {
  const isCombine = name === 'combine' && job.combine !== undefined
  const inputs = groups.map(([key, values]) => [decodeUtf8(key), values.map(textOf)])
  const source = isCombine ? (job.combine as string) : job.reduce
  const results = runFunctionInSandboxCached(isCombine ? 'combine' : 'reduce', source, inputs) as (ValueOfPair | null)[]
  return groups.flatMap(([key], i) => {
    const value = results[i] ?? null
    return value === null ? [] : [[key, bytesOf(value)] as const]
  })
}

// Both conversions keep a value's `STRING_TYPE_PREFIX`, which only the sandbox removes.
const textOf = (value: ValueOfPair): ValueOfPair => (typeof value === 'number' ? value : decodeUtf8(value))
const bytesOf = (value: ValueOfPair): ValueOfPair => (typeof value === 'number' ? value : encodeUtf8(value))
