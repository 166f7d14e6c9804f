import { readRecordsOfSplit } from '../../../engine/input/recordReader.ts'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { contentsOfFileData } from '../../../protocols/hdfs/fileData.ts'
import type { FileReadProgress } from '../../../protocols/hdfs/state.ts'
import { MAP_PREVIEW_LINE_LIMITS } from '../../../protocols/mapreduce/constants.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { keyAsText, withoutTuplePrefix } from '../../../protocols/mapreduce/data/keys.ts'
import {
  type JobProcessingOptions,
  mapEachRecord,
  wordCountMap,
} from '../../../protocols/mapreduce/data/taskExecution.ts'
import { prerecordedMapperOutput } from '../../../protocols/mapreduce/recorded/replay.ts'
import type { KeyValuePair, MapAttempt, MapInputMode, ValueOfPair } from '../../../protocols/mapreduce/state.ts'
import { catchUserFunctionError, UserFunctionError } from '../../../protocols/mapreduce/user-functions/sandbox.ts'

/** The pairs that map emits, limited to the lines that the figure can show. */
export interface EmittedPairs {
  /** The pairs for each input line, with the keys decoded to text. */
  readonly lines: readonly (readonly KeyValuePair[])[]
  /** The total number of pairs. Undefined if the split has more lines than are shown. */
  readonly count: number | undefined
}

type Functions = JobProcessingOptions

/**
 * At most this many pairs of a prerecorded Hadoop Streaming mapper are decoded, because the figure never has space for
 * more.
 */
const MAX_SHOWN_RECORDED_PAIRS = 200

const emissionCache = new WeakMap<FileReadProgress, EmittedPairs>()

/**
 * Returns the pairs that an attempt has emitted, or undefined if it has not emitted yet. No node stores them, so they
 * are recomputed from the attempt's input.
 */
export function computeEmittedPairs(attempt: MapAttempt | undefined, functions: Functions): EmittedPairs | undefined {
  if (attempt?.phase !== 'writing' && attempt?.phase !== 'done') return undefined
  return getOrCompute(emissionCache, attempt.read, () => {
    if (functions.recorded !== undefined) {
      // A prerecorded job does not say which input line produced a pair, so all pairs form one list.
      const pairs = prerecordedMapperOutput(functions.recorded, attempt.task)
      return { lines: [pairs.slice(0, MAX_SHOWN_RECORDED_PAIRS).map(decodePairForDisplay)], count: pairs.length }
    }
    const records = readRecordsOfSplit(attempt.split, contentsOfFileData(attempt.read.data), functions.map)
    const pairs = runMap(records.slice(0, MAP_PREVIEW_LINE_LIMITS.drawn), attempt.split.file, functions)
    return {
      lines: pairs.map((line) => line.map(decodePairForDisplay)),
      count: records.length > MAP_PREVIEW_LINE_LIMITS.drawn ? undefined : pairs.flat().length,
    }
  })
}

/** Returns the values that an attempt has emitted for a key. */
export function emittedValuesForKey(
  { task, split, read }: MapAttempt,
  key: ByteString,
  functions: Functions,
): ValueOfPair[] {
  if (functions.recorded !== undefined) {
    const pairs = prerecordedMapperOutput(functions.recorded, task)
    return pairs.filter(([emitted]) => emitted === key).map(([, value]) => pairValueForDisplay(value))
  }
  const records = readRecordsOfSplit(split, contentsOfFileData(read.data), functions.map)
  // Word count needs only the lines that contain the key. A custom map function can emit any key, so it gets all lines.
  const wanted = functions.own === undefined ? records.flatMap(partsContainingKey(key, functions.map)) : records
  return runMap(wanted, split.file, functions)
    .flat()
    .filter(([emitted]) => withoutTuplePrefix(emitted) === key)
    .map(([, value]) => pairValueForDisplay(value))
}

/**
 * Returns a function that extracts the parts of a line that may contain the key. Only these parts are mapped again,
 * because mapping a large text again would take seconds.
 */
function partsContainingKey(key: ByteString, mapFunction: MapInputMode): (record: ByteString) => ByteString[] {
  if (mapFunction !== 'plainWords') return (record) => (record.includes(key) ? [record] : [])
  const word = decodeUtf8(key)
  // Skip the quick substring test for a word with a Greek sigma. Σ becomes σ or ς in lowercase, depending on its
  // position, so the test could miss the word.
  const skipsPrefilter = /[σς]/.test(word)
  const mayHave = (part: ByteString) => skipsPrefilter || decodeUtf8(part).toLowerCase().includes(word)
  return (record) =>
    mayHave(record)
      ? wordCountMap(record, 'words')
          .map(([part]) => part)
          .filter(mayHave)
      : []
}

/** Runs map on the records. Returns no pairs if a custom function fails, because the task itself reports that error. */
function runMap(
  records: readonly ByteString[],
  file: string,
  functions: Functions,
): readonly (readonly KeyValuePair[])[] {
  const pairs = catchUserFunctionError(() => mapEachRecord(records, functions, file))
  return pairs instanceof UserFunctionError ? [] : pairs
}

/** Decodes the key and the value of a pair to text. */
export const decodePairForDisplay = ([key, value]: KeyValuePair): KeyValuePair => [
  keyAsText(key),
  pairValueForDisplay(value),
]
