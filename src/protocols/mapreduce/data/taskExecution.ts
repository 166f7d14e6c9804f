import type { Partitioner } from '../config.ts'
import type {
  ByteString,
  KeyValuePair,
  MapInputMode,
  MapOutputPartition,
  MapTaskReport,
  ReduceTaskReport,
  UserJobFunctions,
  ValueOfPair,
} from '../state.ts'
import { runFunctionInSandboxCached } from '../user-functions/resultCache.ts'
import { decodeUtf8, encodeUtf8 } from './byteStrings.ts'
import { splitIntoNormalizedWords } from './normalizeWords.ts'
import {
  comparePairKeys,
  comparePairValues,
  type KeyWithValues,
  PARTITION_FILE_OVERHEAD_BYTES,
  parsePair,
  parsePairs,
  payloadSizeOfPair,
  serializedSizeOfPair,
  serializePairs,
  sizeOfPairInPartitionFile,
} from './pairs.ts'
import { reducerForKey } from './partitioners.ts'

/**
 * Returns the pairs that the user's map function emits for each record. It is called as `map(fileName, line)` for text,
 * and as `map(key, value)` for pairs.
 */
function applyUserMap(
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
function applyUserReduce(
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

/** How a job maps, combines, partitions and reduces its pairs. */
export interface JobProcessingOptions {
  readonly map: MapInputMode
  /** User-defined functions that replace those of word count. */
  readonly own?: UserJobFunctions
  readonly combiner: boolean
  /** Whether the combiner is mutated to average the values instead of adding them. */
  readonly averages?: boolean
  readonly partitioner: Partitioner
  readonly reducers: number
}

/** Words are runs of bytes that are not space, tab, line feed, carriage return or form feed. */
const WORD = /[^ \t\n\r\f]+/g

/**
 * `map(k1, v1) → [<k2, v2>]`: emits (word, 1) for each word of a line. In `pairs` mode, parses the line as one pair.
 */
export function wordCountMap(record: ByteString, mode: MapInputMode): KeyValuePair[] {
  if (mode === 'pairs') return [parsePair(record)]
  const words = record.match(WORD) ?? []
  const keys =
    mode === 'words' ? words : words.flatMap((word) => splitIntoNormalizedWords(decodeUtf8(word)).map(encodeUtf8))
  return keys.map((word) => [word, 1])
}

/** `reduce(k2, [v2])`: adds up the values. Also serves as the combiner. */
function wordCountReduce(values: readonly ValueOfPair[]): number {
  return values.reduce<number>((sum, value) => sum + Number(value), 0)
}

/** Applies `combine` or `reduce` to each group, which yields at most one pair per group. */
function fold(
  name: 'combine' | 'reduce',
  groups: readonly KeyWithValues[],
  own: UserJobFunctions | undefined,
): KeyValuePair[] {
  if (own !== undefined) return applyUserReduce(own, name, groups)
  return groups.map(([key, values]) => [key, wordCountReduce(values)])
}

/** Returns the pairs that map emits for each record. Throws a `UserFunctionError` if a user function fails. */
export function mapEachRecord(
  records: readonly ByteString[],
  { own, map: mode }: Pick<JobProcessingOptions, 'own' | 'map'>,
  file = '',
): readonly (readonly KeyValuePair[])[] {
  return own === undefined
    ? records.map((record) => wordCountMap(record, mode))
    : applyUserMap(own, file, records, mode)
}

/**
 * Computes the output of a map task: map, combine, partition and sort (OSDI 2004, sections 3.1, 4.1, 4.3). `file` is
 * passed to a user-defined map function. Throws a `UserFunctionError` if a user function fails.
 */
export function executeMapTask(
  records: readonly ByteString[],
  shape: JobProcessingOptions,
  file = '',
): { readonly output: MapOutputPartition[]; readonly report: MapTaskReport } {
  const { combiner, averages, own, partitioner, reducers } = shape
  const valuesOf = new Map<ByteString, ValueOfPair[]>()
  let outputRecords = 0
  let outputBytes = 0
  let pairBytes = 0
  const emit = (pair: KeyValuePair) => {
    outputRecords++
    outputBytes += serializedSizeOfPair(pair)
    pairBytes += payloadSizeOfPair(pair)
    const values = valuesOf.get(pair[0])
    if (values === undefined) valuesOf.set(pair[0], [pair[1]])
    else values.push(pair[1])
  }
  // Process one record at a time, because a large text has too many pairs to keep in memory.
  if (own !== undefined) for (const emitted of applyUserMap(own, file, records, shape.map)) emitted.forEach(emit)
  else for (const record of records) wordCountMap(record, shape.map).forEach(emit)
  const pairs: KeyValuePair[][] = Array.from({ length: reducers }, () => [])
  const groups = [...valuesOf].sort(comparePairKeys)
  const outputPairs = combiner
    ? averages
      ? groups.map(([key, values]): KeyValuePair => [key, wordCountReduce(values) / values.length])
      : fold('combine', groups, own)
    : groups.flatMap(([key, values]) => values.map((value): KeyValuePair => [key, value]))
  for (const pair of outputPairs) pairs[reducerForKey(pair[0], partitioner, reducers)]?.push(pair)
  const output = pairs.map(partitionFrom)
  const report: MapTaskReport = {
    inputRecords: records.length,
    outputRecords,
    outputBytes,
    pairBytes,
    combineInputRecords: combiner ? outputRecords : 0,
    combineOutputRecords: combiner ? outputPairs.length : 0,
    partitions: output.map(({ records, bytes, fileBytes }) => ({ records, bytes, fileBytes })),
  }
  return { output, report }
}

function partitionFrom(pairs: readonly KeyValuePair[]): MapOutputPartition {
  return {
    records: pairs.length,
    bytes: pairs.reduce((sum, pair) => sum + payloadSizeOfPair(pair), 0),
    fileBytes: pairs.reduce((sum, pair) => sum + sizeOfPairInPartitionFile(pair), PARTITION_FILE_OVERHEAD_BYTES),
    data: serializePairs(pairs),
  }
}

/**
 * Groups a reducer's input by key. Keys are sorted by their bytes, and values in ascending order, so that the result
 * does not depend on the order of the fetches.
 */
export function sortAndGroupByKey(pieces: readonly Pick<MapOutputPartition, 'data'>[]): KeyWithValues[] {
  const valuesOf = new Map<ByteString, ValueOfPair[]>()
  for (const { data } of pieces) {
    for (const [key, value] of parsePairs(data)) {
      const values = valuesOf.get(key)
      if (values === undefined) valuesOf.set(key, [value])
      else values.push(value)
    }
  }
  for (const values of valuesOf.values()) values.sort(comparePairValues)
  return [...valuesOf].sort(comparePairKeys)
}

/**
 * Computes the output of a reduce task: sorts the partitions, then reduces each group (OSDI 2004, section 3.1). `maps`
 * is the total number of map tasks, because empty partitions may be omitted from `pieces`.
 */
export function executeReduceTask(
  pieces: readonly MapOutputPartition[],
  maps = pieces.length,
  own?: UserJobFunctions,
): {
  readonly groups: readonly KeyWithValues[]
  readonly output: readonly KeyValuePair[]
  readonly report: ReduceTaskReport
} {
  const groups = sortAndGroupByKey(pieces)
  const output = fold('reduce', groups, own)
  const report: ReduceTaskReport = {
    inputGroups: groups.length,
    inputRecords: pieces.reduce((sum, { records }) => sum + records, 0),
    outputRecords: output.length,
    // Hadoop fetches empty partitions, too.
    shuffledBytes: pieces.reduce(
      (sum, { fileBytes }) => sum + fileBytes,
      (maps - pieces.length) * PARTITION_FILE_OVERHEAD_BYTES,
    ),
    pairBytes: pieces.reduce((sum, { bytes }) => sum + bytes, 0),
  }
  return { groups, output, report }
}
