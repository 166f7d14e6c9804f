import type { Partitioner } from './config.ts'
import { foldOwn, mapOwn } from './functions/own.ts'
import {
  byKey,
  bytesInFile,
  bytesOfPair,
  byValue,
  EMPTY_FILE_BYTES,
  type Group,
  pairIn,
  pairsIn,
  writePairs,
  writtenBytes,
} from './pairs.ts'
import { partitionOf } from './partition.ts'
import { plainWords } from './plainWords.ts'
import type { Bytes, MapFunction, MapReport, OwnJob, Pair, Partition, ReduceReport, Value } from './state.ts'
import { toBytes, toText } from './text.ts'

/** How a job maps, combines, partitions and reduces its pairs. */
export interface JobShape {
  readonly map: MapFunction
  /** User-defined functions that replace those of word count. */
  readonly own?: OwnJob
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
export function map(record: Bytes, how: MapFunction): Pair[] {
  if (how === 'pairs') return [pairIn(record)]
  const words = record.match(WORD) ?? []
  const meant = how === 'words' ? words : words.flatMap((word) => plainWords(toText(word)).map(toBytes))
  return meant.map((word) => [word, 1])
}

/** `reduce(k2, [v2])`: adds up the values. Also serves as the combiner. */
export function reduce(values: readonly Value[]): number {
  return values.reduce<number>((sum, value) => sum + Number(value), 0)
}

/** Applies `combine` or `reduce` to each group, which yields at most one pair per group. */
function fold(name: 'combine' | 'reduce', groups: readonly Group[], own: OwnJob | undefined): Pair[] {
  if (own !== undefined) return foldOwn(own, name, groups)
  return groups.map(([key, values]) => [key, reduce(values)])
}

/** Returns the pairs that map emits for each record. Throws a `UserFunctionError` if a user function fails. */
export function emittedOf(
  records: readonly Bytes[],
  { own, map: how }: Pick<JobShape, 'own' | 'map'>,
  file = '',
): readonly (readonly Pair[])[] {
  return own === undefined ? records.map((record) => map(record, how)) : mapOwn(own, file, records, how)
}

/**
 * Computes the output of a map task: map, combine, partition and sort (OSDI 2004, sections 3.1, 4.1, 4.3). `file` is
 * passed to a user-defined map function. Throws a `UserFunctionError` if a user function fails.
 */
export function runMap(
  records: readonly Bytes[],
  shape: JobShape,
  file = '',
): { readonly output: Partition[]; readonly report: MapReport } {
  const { combiner, averages, own, partitioner, reducers } = shape
  const valuesOf = new Map<Bytes, Value[]>()
  let outputRecords = 0
  let outputBytes = 0
  let pairBytes = 0
  const emit = (pair: Pair) => {
    outputRecords++
    outputBytes += writtenBytes(pair)
    pairBytes += bytesOfPair(pair)
    const values = valuesOf.get(pair[0])
    if (values === undefined) valuesOf.set(pair[0], [pair[1]])
    else values.push(pair[1])
  }
  // Process one record at a time, because a large text has too many pairs to keep in memory.
  if (own !== undefined) for (const emitted of mapOwn(own, file, records, shape.map)) emitted.forEach(emit)
  else for (const record of records) map(record, shape.map).forEach(emit)
  const pairs: Pair[][] = Array.from({ length: reducers }, () => [])
  const groups = [...valuesOf].sort(byKey)
  const left = combiner
    ? averages
      ? groups.map(([key, values]): Pair => [key, reduce(values) / values.length])
      : fold('combine', groups, own)
    : groups.flatMap(([key, values]) => values.map((value): Pair => [key, value]))
  for (const pair of left) pairs[partitionOf(pair[0], partitioner, reducers)]?.push(pair)
  const output = pairs.map(partitionFrom)
  const report: MapReport = {
    inputRecords: records.length,
    outputRecords,
    outputBytes,
    pairBytes,
    combineInputRecords: combiner ? outputRecords : 0,
    combineOutputRecords: combiner ? left.length : 0,
    partitions: output.map(({ records, bytes, fileBytes }) => ({ records, bytes, fileBytes })),
  }
  return { output, report }
}

function partitionFrom(pairs: readonly Pair[]): Partition {
  return {
    records: pairs.length,
    bytes: pairs.reduce((sum, pair) => sum + bytesOfPair(pair), 0),
    fileBytes: pairs.reduce((sum, pair) => sum + bytesInFile(pair), EMPTY_FILE_BYTES),
    data: writePairs(pairs),
  }
}

/**
 * Groups a reducer's input by key. Keys are sorted by their bytes, and values in ascending order, so that the result
 * does not depend on the order of the fetches.
 */
export function sortAndGroup(pieces: readonly Pick<Partition, 'data'>[]): Group[] {
  const valuesOf = new Map<Bytes, Value[]>()
  for (const { data } of pieces) {
    for (const [key, value] of pairsIn(data)) {
      const values = valuesOf.get(key)
      if (values === undefined) valuesOf.set(key, [value])
      else values.push(value)
    }
  }
  for (const values of valuesOf.values()) values.sort(byValue)
  return [...valuesOf].sort(byKey)
}

/**
 * Computes the output of a reduce task: sorts the partitions, then reduces each group (OSDI 2004, section 3.1). `maps`
 * is the total number of map tasks, because empty partitions may be omitted from `pieces`.
 */
export function runReduce(
  pieces: readonly Partition[],
  maps = pieces.length,
  own?: OwnJob,
): {
  readonly groups: readonly Group[]
  readonly output: readonly Pair[]
  readonly report: ReduceReport
} {
  const groups = sortAndGroup(pieces)
  const output = fold('reduce', groups, own)
  const report: ReduceReport = {
    inputGroups: groups.length,
    inputRecords: pieces.reduce((sum, { records }) => sum + records, 0),
    outputRecords: output.length,
    // Hadoop fetches empty partitions, too.
    shuffledBytes: pieces.reduce((sum, { fileBytes }) => sum + fileBytes, (maps - pieces.length) * EMPTY_FILE_BYTES),
    pairBytes: pieces.reduce((sum, { bytes }) => sum + bytes, 0),
  }
  return { groups, output, report }
}
