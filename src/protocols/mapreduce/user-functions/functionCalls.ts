// Converts between the simulator's byte strings and the arguments and results of a job's functions. Each function here
// makes one call into the sandbox, and throws a `UserFunctionError` if the user's function fails.

import type { ByteString } from '../../../engine/input/utf8.ts'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { withoutAmbiguousStringMarker } from '../data/byteStrings.ts'
import { type DecodedMapReduceKey, decodeUserKey, encodeUserKey } from '../data/keys.ts'
import { type KeyWithValues, parsePair } from '../data/pairs.ts'
import type { KeyValuePair, MapInputMode, UserJobFunctions, ValueOfPair } from '../state.ts'
import { runFunctionInSandboxCached } from './resultCache.ts'

type UserPair = readonly [DecodedMapReduceKey, ValueOfPair]

/** Decodes a value for the sandbox. `AMBIGUOUS_STRING_MARKER` stays in place, because the code in the sandbox removes it. */
const textOf = (value: ValueOfPair): ValueOfPair => (typeof value === 'number' ? value : decodeUtf8(value))

/** `parseTextValues` converts only numbers, lists and objects, so that a word such as "null" stays a string. */
const MARKED_JSON_LITERAL = /^\t(true|false|null)$/

function bytesOf(job: UserJobFunctions, value: ValueOfPair): ValueOfPair {
  if (typeof value === 'number') return value
  const isConverted = job.parseTextValues && !MARKED_JSON_LITERAL.test(value)
  return encodeUtf8(isConverted ? withoutAmbiguousStringMarker(value) : value)
}

const encodePairs = (job: UserJobFunctions, pairs: readonly UserPair[]): KeyValuePair[] =>
  pairs.map(([key, value]) => [encodeUserKey(key), bytesOf(job, value)])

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
  const pairs = runFunctionInSandboxCached('map', job.map, inputs) as UserPair[][]
  return pairs.map((emitted) => encodePairs(job, emitted))
}

/** Returns the pairs that the user's `combine` or `reduce` function produces for each group. */
export function applyUserReduce(
  job: UserJobFunctions,
  name: 'combine' | 'reduce',
  groups: readonly KeyWithValues[],
): KeyValuePair[][] {
  const combine = name === 'combine' ? job.combine : undefined
  const inputs = groups.map(([key, values]) => [decodeUserKey(key), values.map(textOf)])
  const results = runFunctionInSandboxCached(combine === undefined ? 'reduce' : name, combine ?? job.reduce, inputs)
  return groups.map(([key], i) => {
    const result = results[i] as ValueOfPair | UserPair[] | null
    if (result === null) return []
    return Array.isArray(result) ? encodePairs(job, result) : [[key, bytesOf(job, result)]]
  })
}

/** Returns the reducer that the user's `partition` function chooses for each key. */
export function applyUserPartition(source: string, keys: readonly ByteString[], reducers: number): number[] {
  const inputs = keys.map((key) => [decodeUserKey(key), reducers])
  return runFunctionInSandboxCached('partition', source, inputs) as number[]
}

/**
 * Sorts distinct keys with the user's `compare` function, and groups the keys that compare equal. Inside a group, the
 * keys keep their given order.
 */
export function applyUserCompare(source: string, keys: readonly ByteString[]): ByteString[][] {
  const inputs = keys.map((key) => [decodeUserKey(key)])
  const ranks = runFunctionInSandboxCached('compare', source, inputs) as number[]
  const groups = keys.map((): ByteString[] => [])
  for (const [i, key] of keys.entries()) groups[ranks[i] as number]?.push(key)
  return groups.filter((group) => group.length > 0)
}
