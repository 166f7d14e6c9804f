import { PREVIEW_LINES } from '../../../protocols/mapreduce/constants.ts'
import { FunctionError, orFailure } from '../../../protocols/mapreduce/functions/sandbox.ts'
import type { FileRead } from '../../../protocols/mapreduce/hdfs/state.ts'
import { recordsIn } from '../../../protocols/mapreduce/records.ts'
import type { Bytes, MapAttempt, MapFunction, Pair, Value } from '../../../protocols/mapreduce/state.ts'
import { shownValue, toText } from '../../../protocols/mapreduce/text.ts'
import { emittedOf, type JobShape, map } from '../../../protocols/mapreduce/wordCount.ts'

/** The pairs that map emits, limited to the lines that the figure can show. */
export interface Emission {
  /** The pairs for each input line, with the keys decoded to text. */
  readonly lines: readonly (readonly Pair[])[]
  /** The total number of pairs. Undefined if the split has more lines than are shown. */
  readonly count: number | undefined
}

type Functions = Pick<JobShape, 'own' | 'map'>

const known = new WeakMap<FileRead, Emission>()

/**
 * Returns the pairs that an attempt has emitted, or undefined if it has not emitted yet. No node stores them, so they
 * are recomputed from the attempt's input.
 */
export function emissionOf(attempt: MapAttempt | undefined, functions: Functions): Emission | undefined {
  if (attempt?.phase !== 'writing' && attempt?.phase !== 'done') return undefined
  let emission = known.get(attempt.read)
  if (emission === undefined) {
    const records = recordsIn(attempt.split, attempt.read.data, functions.map)
    const pairs = pairsOf(records.slice(0, PREVIEW_LINES.drawn), attempt, functions)
    emission = {
      lines: pairs.map((line) => line.map(([key, value]) => [toText(key), shownValue(value)])),
      count: records.length > PREVIEW_LINES.drawn ? undefined : pairs.flat().length,
    }
    known.set(attempt.read, emission)
  }
  return emission
}

/** Returns the values that an attempt has emitted for a key. */
export function valuesEmitted({ split, read }: MapAttempt, key: Bytes, functions: Functions): Value[] {
  const records = recordsIn(split, read.data, functions.map)
  // A custom map function can emit any key for any line, so the lines cannot be filtered first.
  const wanted = functions.own === undefined ? records.flatMap(partsWith(key, functions.map)) : records
  return pairsOf(wanted, { split }, functions)
    .flat()
    .filter(([emitted]) => emitted === key)
    .map(([, value]) => shownValue(value))
}

/**
 * Returns a filter for the parts of a line that may contain the key. Running map again on a whole large text would take
 * seconds.
 */
function partsWith(key: Bytes, how: MapFunction): (record: Bytes) => Bytes[] {
  if (how !== 'plainWords') return (record) => (record.includes(key) ? [record] : [])
  const word = toText(key)
  // The lowercase form of Σ depends on the next character, so a substring test is unreliable for such words.
  const isAnywhere = /[σς]/.test(word)
  const mayHave = (part: Bytes) => isAnywhere || toText(part).toLowerCase().includes(word)
  return (record) =>
    mayHave(record)
      ? map(record, 'words')
          .map(([part]) => part)
          .filter(mayHave)
      : []
}

/** Runs map on the records. Returns no pairs if a custom function fails, because the task itself reports that error. */
function pairsOf(
  records: readonly Bytes[],
  { split }: Pick<MapAttempt, 'split'>,
  functions: Functions,
): readonly (readonly Pair[])[] {
  const pairs = orFailure(() => emittedOf(records, functions, split.file))
  return pairs instanceof FunctionError ? [] : pairs
}
