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

/** How a job treats pairs on their way. */
export interface JobShape {
  readonly map: MapFunction
  /** The user's own functions in place of those of word count. */
  readonly own?: OwnJob
  readonly combiner: boolean
  /** The combiner does not add up. */
  readonly averages?: boolean
  readonly partitioner: Partitioner
  readonly reducers: number
}

/** Words are runs of bytes that are not space, tab, line feed, carriage return or form feed. */
const WORD = /[^ \t\n\r\f]+/g

/** `map(k1, v1) → [<k2, v2>]`: a line's words, each with 1; or the pair that the line is. */
export function map(record: Bytes, how: MapFunction): Pair[] {
  if (how === 'pairs') return [pairIn(record)]
  const words = record.match(WORD) ?? []
  const meant = how === 'words' ? words : words.flatMap((word) => plainWords(toText(word)).map(toBytes))
  return meant.map((word) => [word, 1])
}

/** `reduce(k2, [v2])`, and the combiner: adds up. */
export function reduce(values: readonly Value[]): number {
  return values.reduce<number>((sum, value) => sum + Number(value), 0)
}

/** What `combine` or `reduce` leaves of groups: one pair of each. */
function fold(name: 'combine' | 'reduce', groups: readonly Group[], own: OwnJob | undefined): Pair[] {
  if (own !== undefined) return foldOwn(own, name, groups)
  return groups.map(([key, values]) => [key, reduce(values)])
}

/** The pairs that map emits of each record. Throws a `FunctionError`. */
export function emittedOf(
  records: readonly Bytes[],
  { own, map: how }: Pick<JobShape, 'own' | 'map'>,
  file = '',
): readonly (readonly Pair[])[] {
  return own === undefined ? records.map((record) => map(record, how)) : mapOwn(own, file, records, how)
}

/**
 * What a map task does with its records: map, combine, partition, sort (OSDI 2004, sections 3.1, 4.1, 4.3). Functions of
 * the user's own hear which file these are of; where one fails, this throws a `FunctionError`.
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
  // A record at a time: of a large text there would be too many to keep.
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
 * Sorts what a reducer has fetched: keys by their bytes, and the values of a key ascending, so that the order
 * does not depend on which map was fetched first.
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
 * What a reduce task does with its pieces: sort, then reduce each group (OSDI 2004, section 3.1). Of so many maps,
 * those that have nothing for it may be left out.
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
