import type { ByteString } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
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
  MAPREDUCE_CLIENT,
  type MapReduceClientState,
  type MapReduceJob,
  type MapReduceState,
  type ReduceAttempt,
  type ReduceTask,
  type TaskAttemptId,
  type ValueOfPair,
} from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair, formatPairValue } from '../../../protocols/mapreduce/text/phrases.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { getOrCreate } from '../getOrCreate.ts'
import { sortRecordedKeys } from '../recorded/recordedKeys.ts'
import { findReduceAttempt, summarizeAttempts } from './attempts.ts'
import { decodePairForDisplay } from './emittedPairs.ts'
import type { MapTaskViewModel } from './mapTasks.ts'
import { findReducedGroups, type ReducedGroup, sortKeysForPreview } from './reducerGroups.ts'

/** One key at its reducer, with its values. */
export interface ReducerKeyWithValues {
  readonly word: string
  /** The values that arrived in earlier steps. Empty if the word has not arrived yet. */
  readonly values: readonly ValueOfPair[]
  /** The values that arrived in the current step. */
  readonly fresh: readonly ValueOfPair[]
  /** The result of reduce: its value, or a description of other output. Undefined until reduce has run. */
  readonly sum: ValueOfPair | undefined
  /** Whether `values` is the order in which a recorded reducer read the values. */
  readonly isInOrder?: true
  /** The number of pairs that reduce has written for this row. */
  readonly outputLines?: number
  /** The other keys in this row's group, because the job's compare function finds them equal to `word`. */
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

/**
 * The status of one map task's partition at a reducer. `here`: fetched. `asked`: being fetched. `coming`: ready but not
 * requested yet. `none`: empty or not produced yet.
 */
export type PartitionFetchStatus = 'here' | 'asked' | 'coming' | 'none'

/** A reduce task as the figure shows it. */
export interface ReduceTaskViewModel {
  readonly index: number
  readonly status: 'planned' | 'waiting' | 'copying' | 'sorting' | 'writing' | 'done'
  readonly worker: string | undefined
  /** Whether that worker has crashed, even if the master has not noticed yet. */
  readonly down: boolean
  readonly lost: readonly string[]
  readonly again: boolean
  /** The backup attempt that runs in addition to a slow attempt. */
  readonly backup: { readonly worker: string; readonly id: TaskAttemptId } | undefined
  readonly byBackup: boolean
  /** A description of the reducer's keys: "a to i", "a–i, others", "hash mod 3" or "partition()". */
  readonly keys: string
  readonly rows: readonly ReducerKeyWithValues[]
  /** The fetch status for each map task. */
  readonly pieces: readonly PartitionFetchStatus[]
}

type ReducerKeyRules = Pick<JobProcessingOptions, 'reducers' | 'partitioner' | 'own' | 'recorded'>

/** Returns the job's reduce tasks, or the planned tasks before the job starts. */
export function buildReduceTaskViewModels(
  world: World<MapReduceState>,
  job: MapReduceJob | null,
  maps: readonly MapTaskViewModel[],
  config: ReducerKeyRules,
  focus: DisplayedStepDetails,
  withRows: boolean,
): ReduceTaskViewModel[] {
  const tasks: readonly (ReduceTask | undefined)[] =
    job !== null && job.reduces.length > 0 ? job.reduces : Array.from({ length: config.reducers }, () => undefined)
  const client = world.state(MAPREDUCE_CLIENT)
  const others = client?.role === 'client' && config.partitioner === 'firstLetter' && hasNonLetterKeys(client)
  return tasks.map((task, index) => {
    const { main, backup, lost, again } = summarizeAttempts(task?.attempts ?? [], task?.winner?.attempt)
    const id = main && formatAttemptId('reduce', index, main.attempt)
    const attempt = main && findReduceAttempt(world, main.worker, formatAttemptId('reduce', index, main.attempt))
    const fresh = id === undefined ? [] : freshPieces(focus, id)
    const rows = withRows ? rowsOf(attempt, fresh, expectedKeys(maps, index), config) : []
    return {
      index,
      status:
        task === undefined ? 'planned' : task.winner !== null ? 'done' : unfinishedStatus(main !== undefined, attempt),
      worker: main?.worker,
      down: main !== undefined && world.status(main.worker) !== 'up',
      lost,
      again,
      backup: backup && { worker: backup.worker, id: formatAttemptId('reduce', index, backup.attempt) },
      byBackup: main?.backup === true,
      keys: describeReducerKeys(index, config, others),
      rows,
      pieces: fetchStatusesOf(attempt, maps, index),
    }
  })
}

/** Describes briefly which keys a reducer gets. `others` says whether some keys do not start with a letter. */
export function describeReducerKeys(
  reducer: number,
  { partitioner, reducers, own, recorded }: ReducerKeyRules,
  others = false,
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
  return `hash mod ${reducers}`
}

const nonLetterKeyCache = new WeakMap<readonly JobInputFile[], boolean>()

/** Whether the input has keys that do not start with a letter. The result is cached for each input. */
function hasNonLetterKeys({ input, map }: MapReduceClientState): boolean {
  return getOrCreate(nonLetterKeyCache, input, () => {
    // A word starts after whitespace. The key of a pair starts at the beginning of its line.
    const starts = map === 'words' ? /[^ \t\n\r\f]+/g : /^[^\t\n]+/gm
    return input.some(({ data }) => {
      for (const [key] of data.matchAll(starts)) if (alphabetIndexOfFirstLetter(key) === undefined) return true
      return false
    })
  })
}

function unfinishedStatus(begun: boolean, attempt: ReduceAttempt | undefined): ReduceTaskViewModel['status'] {
  if (!begun) return 'waiting'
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

/** Returns the partitions that the last step added to an attempt. */
function freshPieces(focus: DisplayedStepDetails, id: TaskAttemptId): readonly FetchedPartition[] {
  const step = focus.lastStep
  const before = piecesIn(step?.before, id)
  const after = piecesIn(step?.after, id)
  return before === after ? [] : after.slice(before.length)
}

const NO_PIECES: readonly FetchedPartition[] = []

function piecesIn(state: unknown, id: TaskAttemptId): readonly FetchedPartition[] {
  const worker = state as MapReduceState | undefined
  return worker?.role === 'worker' ? (worker.reduces[id]?.pieces ?? NO_PIECES) : NO_PIECES
}

const parsed = new WeakMap<object, readonly KeyValuePair[]>()

function pairsOf(piece: { readonly data: ByteString }): readonly KeyValuePair[] {
  return getOrCreate(parsed, piece, () =>
    parsePairs(piece.data).map(([key, value]): KeyValuePair => [key, pairValueForDisplay(value)]),
  )
}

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
  // A recording does not say which output lines belong to a key, so its rows have no result.
  if (recorded !== undefined && attempt?.grouped != null)
    return parseKeysWithValues(attempt.grouped).map(([key, values]) => ({
      word: keyAsText(key),
      values: values.map(pairValueForDisplay).map(formatPairValue),
      fresh: [],
      sum: undefined,
      isInOrder: true,
    }))
  const groups = attempt && findReducedGroups(attempt, own)
  if (groups !== undefined) return groups.map(rowOfGroup)
  const pieces = attempt?.pieces ?? []
  const before = pieces.slice(0, pieces.length - fresh.length)
  const [values, freshOf] = [valuesByKey(before), valuesByKey(fresh)]
  const keys = new Set([...values.keys(), ...freshOf.keys(), ...toCome])
  return (recorded ? sortRecordedKeys(recorded, [...keys]) : sortKeysForPreview([...keys], own)).map((key) => ({
    word: keyAsText(key),
    values: values.get(key) ?? [],
    fresh: freshOf.get(key) ?? [],
    sum: undefined,
  }))
}

function rowOfGroup(group: ReducedGroup): ReducerKeyWithValues {
  const { key, keys, values, output } = group
  const emitted = output.map(([other]) => other).filter((other) => other !== key)
  return {
    word: keyAsText(key),
    values: values.map(pairValueForDisplay),
    fresh: [],
    sum: describeGroupOutput(group),
    outputLines: output.length,
    ...(keys.length > 1 && { equalWords: keys.slice(1).map(keyAsText) }),
    ...(emitted.length > 0 && { emittedWords: [...new Set(emitted)].map(keyAsText) }),
  }
}

/** Returns the value if reduce wrote one pair under the group's key. Otherwise returns the pair, or a count. */
function describeGroupOutput({ key, output }: ReducedGroup): ValueOfPair {
  const [first] = output
  if (first === undefined) return 'no pairs'
  if (output.length > 1) return formatCountWithSeparators(output.length, 'pair')
  return first[0] === key ? pairValueForDisplay(first[1]) : formatKeyValuePair(...decodePairForDisplay(first))
}

/** Returns the keys in a row’s group, and the keys that reduce emitted for that group. */
export const wordsOfRow = ({ word, equalWords = [], emittedWords = [] }: ReducerKeyWithValues): string[] => [
  word,
  ...equalWords,
  ...emittedWords,
]

export const isRowOfWord = (row: ReducerKeyWithValues, word: string): boolean => wordsOfRow(row).includes(word)

function valuesByKey(pieces: readonly FetchedPartition[]): Map<ByteString, ValueOfPair[]> {
  const values = new Map<ByteString, ValueOfPair[]>()
  for (const [key, value] of pieces.flatMap(pairsOf)) getOrCreate(values, key, () => []).push(value)
  return values
}
