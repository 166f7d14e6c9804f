import { range, rollup } from 'd3-array'
import type { ByteString } from '../../../engine/input/utf8.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems, withoutItem } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { formatKeyOrValue } from '../../../narration/mapreduce/pairText.ts'
import { cacheByIdentity, getOrCompute } from '../../../protocols/collections.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import {
  comparePairValues,
  parseKeysWithValues,
  parsePair,
  parsePairs,
} from '../../../protocols/mapreduce/data/pairs.ts'
import { alphabetIndexOfFirstLetter, formatReducerLetterRange } from '../../../protocols/mapreduce/data/partitioners.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  type FetchedPartition,
  formatAttemptId,
  type JobInputFile,
  type KeyValuePair,
  type MapReduceClientState,
  type MapReduceJob,
  type MapReduceState,
  type ReduceAttempt,
  type TaskAttemptId,
  type ValueOfPair,
} from '../../../protocols/mapreduce/state.ts'
import { formatPairValue } from '../../../protocols/mapreduce/text/phrases.ts'
import { sortKeysOfPrerecordedJob } from '../recorded/recordedKeys.ts'
import type { TaskPlacementAndRetryStatus } from './attempts.ts'
import { findWorkerStateForDisplayedJob, summarizeAttempts } from './attempts.ts'
import { decodePairForDisplay } from './emittedPairs.ts'
import type { MapTaskViewModel } from './mapTasks.ts'
import { findClientState } from './nodeStates.ts'
import { findReduceCallsOfAttempt, type ReduceCall, sortReducerKeysForDisplay } from './reducerGroups.ts'

/** One key at its reducer, with its values. */
export interface ReducerKeyWithValues {
  readonly word: string
  /** The values that arrived in earlier steps. Empty if the word has not arrived yet. */
  readonly values: readonly ValueOfPair[]
  /** The values that arrived in the current step. */
  readonly fresh: readonly ValueOfPair[]
  /** The result of reduce: its value, or a description of other output. Undefined until reduce has run. */
  readonly sum: ValueOfPair | undefined
  /**
   * True if `values` is already in the order in which the reducer of a prerecorded job read them, and must not be
   * sorted.
   */
  readonly isInOrder?: true
  /** The number of pairs that reduce has written for this row. */
  readonly outputLines?: number
  /** The other keys that are reduced together with `word`, because the job's compare function treats them as equal. */
  readonly equalWords?: readonly string[]
  /** The other keys that reduce has emitted for this row. */
  readonly emittedWords?: readonly string[]
}

/**
 * Returns a key's values in the order in which reduce receives them. The simulator sorts the values, so that the order
 * does not depend on when they arrived.
 */
export function valuesInReduceOrder({ values, fresh, sum, isInOrder }: ReducerKeyWithValues): readonly ValueOfPair[] {
  return sum === undefined && !isInOrder ? [...values, ...fresh].sort(comparePairValues) : values
}

/** Returns each key for which values have arrived, with these values in the order in which reduce receives them. */
export const listKeysReceivedByReducer = (rows: readonly ReducerKeyWithValues[]) =>
  rows.map((row) => [row.word, valuesInReduceOrder(row)] as const).filter(([, { length }]) => length > 0)

/**
 * The status of one map task's partition at a reducer. `here`: fetched. `asked`: being fetched. `coming`: ready but not
 * requested yet. `none`: empty or not produced yet.
 */
export type PartitionFetchStatus = 'here' | 'asked' | 'coming' | 'none'

/** A reduce task as the figure shows it. */
export interface ReduceTaskViewModel extends TaskPlacementAndRetryStatus {
  readonly index: number
  readonly status: 'planned' | 'waiting' | 'copying' | 'sorting' | 'writing' | 'done'
  /** The backup attempt that runs in addition to a slow attempt. */
  readonly backup: { readonly worker: string; readonly id: TaskAttemptId } | undefined
  /** A description of the reducer's keys: "a to i", "a–i, others", "hash mod 3 = 0" or "partition()". */
  readonly keys: string
  readonly shortKeys: string
  readonly rows: readonly ReducerKeyWithValues[]
  /** The fetch status for each map task. */
  readonly pieces: readonly PartitionFetchStatus[]
}

export const countFetchedPartitions = ({ pieces }: ReduceTaskViewModel): number =>
  pieces.filter((piece) => piece === 'here').length

type ReducerKeyRules = Pick<JobProcessingOptions, 'reducers' | 'partitioner' | 'own' | 'recorded'>

/** Returns the job's reduce tasks, or the planned tasks before the job starts. */
export function buildReduceTaskViewModels(
  frame: Frame<MapReduceState>,
  job: MapReduceJob | null,
  maps: readonly MapTaskViewModel[],
  config: ReducerKeyRules,
  withRows: boolean,
): ReduceTaskViewModel[] {
  const client = findClientState(frame)
  // The input does not reveal the keys that a custom map function emits, so only the reducer's rows can.
  const hasOthers = (rows: readonly ReducerKeyWithValues[]) =>
    config.partitioner === 'firstLetter' &&
    (config.own ? rows.some(({ word }) => !/^[a-z]/i.test(word)) : client !== undefined && hasNonLetterKeys(client))
  return range(config.reducers).map((index) => {
    const task = job?.reduces[index]
    const { main, backup, ...workerStatus } = summarizeAttempts(frame, task, task?.winner?.attempt)
    const id = formatAttemptId('reduce', index, main?.attempt ?? -1)
    const attempt = main && findWorkerStateForDisplayedJob(frame, main.worker)?.reduces[id]
    const fresh = piecesIn(frame.last?.after, id).slice(piecesIn(frame.last?.before, id).length)
    const rows = withRows ? rowsOf(attempt, fresh, expectedKeys(maps, index), config) : []
    return {
      ...workerStatus,
      index,
      status:
        task === undefined
          ? 'planned'
          : task.winner !== null
            ? 'done'
            : main
              ? statusOfRunningAttempt(attempt)
              : 'waiting',
      backup: backup && { worker: backup.worker, id: formatAttemptId('reduce', index, backup.attempt) },
      keys: describeKeysAssignedToReducer(index, config, hasOthers(rows)),
      shortKeys: describeKeysAssignedToReducer(index, config, hasOthers(rows), 'mod'),
      rows,
      pieces: fetchStatusesOf(attempt, maps, index),
    }
  })
}

/** Describes briefly which keys a reducer gets. `others` says whether some keys do not start with a letter. */
export function describeKeysAssignedToReducer(
  reducer: number,
  { partitioner, reducers, own, recorded }: ReducerKeyRules,
  others = false,
  operator = 'hash mod',
): string {
  if (reducers === 1) return 'all keys'
  if (own?.partition !== undefined) return 'partition()'
  if (partitioner === 'firstLetter' && recorded === undefined) {
    const letters = formatReducerLetterRange(reducer, reducers)
    // Keys that do not start with a letter go to reducer 0, and are called "others". Use "a–i" instead of "a to i", so
    // that the text fits beside the reducer's name.
    if (reducer === 0 && others)
      return letters === '' ? 'others' : `${formatReducerLetterRange(reducer, reducers, '–')}, others`
    return letters || 'no keys'
  }
  return `${operator} ${reducers} = ${reducer}`
}

const nonLetterKeyCache = new WeakMap<readonly JobInputFile[], boolean>()

/** Whether the input has keys that do not start with a letter. The result is cached for each input. */
function hasNonLetterKeys({ input, map }: MapReduceClientState): boolean {
  return getOrCompute(nonLetterKeyCache, input, () => {
    // A word starts after whitespace. The key of a pair starts at the beginning of its line.
    const starts = map === 'words' ? /[^ \t\n\r\f]+/g : /^[^\t\n]+/gm
    return input.some(({ data }) => {
      for (const [key] of data.matchAll(starts)) if (alphabetIndexOfFirstLetter(key) === undefined) return true
      return false
    })
  })
}

function statusOfRunningAttempt(attempt: ReduceAttempt | undefined): ReduceTaskViewModel['status'] {
  const phase = attempt?.phase
  return phase === 'sorting' || phase === 'writing' || phase === 'done' ? phase : 'copying'
}

function fetchStatusesOf(
  attempt: ReduceAttempt | undefined,
  maps: readonly MapTaskViewModel[],
  reducer: number,
): PartitionFetchStatus[] {
  const copied = new Set(attempt?.copied)
  return maps.map(({ index, partitions }) => {
    const records = partitions?.[reducer]?.records
    if (records === 0) return 'none'
    if (copied.has(index)) return 'here'
    if (attempt?.fetching?.map === index) return 'asked'
    return records === undefined ? 'none' : 'coming'
  })
}

/**
 * Returns the partitions that a reduce attempt has fetched. Empty if `state` is not the worker that runs the attempt.
 */
function piecesIn(state: MapReduceState | undefined, id: TaskAttemptId): readonly FetchedPartition[] {
  return (state?.role === 'worker' && state.reduces[id]?.pieces) || []
}

const pairsOf = cacheByIdentity(({ data }: FetchedPartition) =>
  parsePairs(data).map(([key, value]): KeyValuePair => [key, pairValueForDisplay(value)]),
)

/** Returns the keys for one reducer in the finished map outputs, limited to the pairs that the figure shows. */
function expectedKeys(maps: readonly MapTaskViewModel[], reducer: number): ByteString[] {
  return maps.flatMap(({ partitions }) => {
    const { data = '', pairs = [] } = partitions?.[reducer] ?? {}
    return data.split('\n', pairs.length).map((line) => parsePair(line)[0])
  })
}

/** Returns the keys with their values, in the job's sort order. Values from the current step are kept separately. */
function rowsOf(
  attempt: ReduceAttempt | undefined,
  fresh: readonly FetchedPartition[],
  toCome: readonly ByteString[],
  { own, recorded }: ReducerKeyRules,
): ReducerKeyWithValues[] {
  // A prerecorded Hadoop Streaming job does not say which output lines belong to a key, so the rows show no result.
  if (recorded !== undefined && attempt?.grouped != null)
    return parseKeysWithValues(attempt.grouped).map(([key, values]) => ({
      word: keyAsText(key),
      values: values.map(pairValueForDisplay).map(formatPairValue),
      fresh: [],
      sum: undefined,
      isInOrder: true,
    }))
  const groups = attempt && findReduceCallsOfAttempt(attempt, own)
  if (groups !== undefined) return groups.map(rowOfGroup)
  const pieces = attempt?.pieces ?? []
  const before = pieces.slice(0, pieces.length - fresh.length)
  const [values, freshOf] = [valuesByKey(before), valuesByKey(fresh)]
  const keys = new Set([...values.keys(), ...freshOf.keys(), ...toCome])
  return (recorded ? sortKeysOfPrerecordedJob(recorded, [...keys]) : sortReducerKeysForDisplay([...keys], own)).map(
    (key) => ({
      word: keyAsText(key),
      values: values.get(key) ?? [],
      fresh: freshOf.get(key) ?? [],
      sum: undefined,
    }),
  )
}

function rowOfGroup(group: ReduceCall): ReducerKeyWithValues {
  const { key, keys, values, output } = group
  const emitted = withoutItem(
    output.map(([other]) => other),
    key,
  )
  return {
    word: keyAsText(key),
    values: values.map(pairValueForDisplay),
    fresh: [],
    sum: describeGroupOutput(group),
    outputLines: output.length,
    ...(keys.length > 1 && { equalWords: keys.slice(1).map(keyAsText) }),
    ...(emitted.length > 0 && { emittedWords: distinctItems(emitted).map(keyAsText) }),
  }
}

/**
 * Summarizes the output of one reduce call. A single pair is shown as its value if it has the input key, and otherwise
 * as the whole pair. Any other output is shown as a count.
 */
function describeGroupOutput({ key, output }: ReduceCall): ValueOfPair {
  const [first] = output
  if (first === undefined) return 'no pairs'
  if (output.length > 1) return formatCountWithSeparators(output.length, 'pair')
  return first[0] === key ? pairValueForDisplay(first[1]) : decodePairForDisplay(first).map(formatKeyOrValue).join(', ')
}

/** Returns the keys in a row’s group, and the keys that reduce emitted for that group. */
export const keysInReducerRow = ({ word, equalWords = [], emittedWords = [] }: ReducerKeyWithValues): string[] => [
  word,
  ...equalWords,
  ...emittedWords,
]

export const reducerRowContainsKey = (row: ReducerKeyWithValues, word: string): boolean =>
  keysInReducerRow(row).includes(word)

const valuesByKey = (pieces: readonly FetchedPartition[]) =>
  rollup(
    pieces.flatMap(pairsOf),
    (pairs) => pairs.map(([, value]) => value),
    ([key]) => key,
  )
