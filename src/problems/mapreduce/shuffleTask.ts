import { encodeUtf8 } from '../../engine/input/utf8.ts'
import { createArray, distinctItems } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { expandPastedRepeats, splitPastedList } from '../../engine/text/pastedList.ts'
import { normalizePastedText } from '../../engine/text/pastedNumber.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ShufflePair } from '../../page-models/mapreduce/word-count-exercise/observedReducers.ts'
import { parseExerciseSplits } from '../../page-models/mapreduce/word-count-exercise/wordCountExercise.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import type { Partitioner } from '../../protocols/mapreduce/config.ts'
import { reducerForKey } from '../../protocols/mapreduce/data/partitioners.ts'
import { wordCountMap } from '../../protocols/mapreduce/data/taskExecution.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'

/** A job that adds up the values of each key. */
export interface SummingJob {
  /** The pairs that each map task emits, before a combiner runs. */
  readonly mapOutputs: readonly (readonly ShufflePair[])[]
  readonly reducers: number
  /** Defaults to `hash`. */
  readonly partitioner?: Partitioner
  /** The first key of each range after the first range, in lowercase. They replace the equal ranges of `firstLetter`. */
  readonly boundaries?: readonly string[]
}

export interface ShuffleQuestion extends SummingJob {
  readonly combiner: boolean
  /** The key that the problem asks about. */
  readonly key: string
}

export interface ShuffleAnswer {
  readonly reducer: number
  /** The values of the key that reach the reducer, in ascending order. */
  readonly values: readonly number[]
  readonly output: number
  /** The number of pairs that the reducer receives, for all of its keys. */
  readonly pairCount: number
}

const MAP_TASK_COUNT = 3
const PAIRS_PER_MAP_TASK = 4
const MAX_VALUES_PER_KEY = 4

export const sumShuffleValues = (values: readonly number[]): number => sumOverItems(values, (value) => value)

export const formatShufflePair = ([key, value]: ShufflePair): string => `(${key}, ${value})`

const PAIR = /([^\s,;:()<>⟨⟩[\]]+)\s*[,:\t]\s*(\d+)(?![\w.])/g
const STARTS_WITH_PAIR = /^(?:\d+ ?[x×*] ?)?[(<⟨[]|^\S+(?::\s*|\t)-?\d/
/** Matches the name in "Map 1: (a, 1)". */
const TASK_NAME_BEFORE_PAIRS = /^(?:m|map|mapper|map task|task) ?\d+(?: ?:)? *(?=(?: \d+ ?[x×*] ?)?[(<⟨[])/i
const MAX_REPEATS = 50

/** Parses one map task from each line: pairs such as "(a, 1), (b, 2)", or a text whose words each have the value 1. */
export function parseMapTaskOutputs(text: string): ParsedInput<ShufflePair[][]> {
  const lines = parseExerciseSplits(text)
  if (!lines.ok) return lines
  const outputs: ShufflePair[][] = []
  for (const typed of lines.value) {
    const plain = normalizePastedText(typed).replace(TASK_NAME_BEFORE_PAIRS, '').trim()
    const hasPairs = STARTS_WITH_PAIR.test(plain)
    const expanded = hasPairs ? expandPastedRepeats(plain, MAX_REPEATS) : { ok: true as const, value: plain }
    if (!expanded.ok) return expanded
    const line = expanded.value
    const pairs = hasPairs
      ? Array.from(
          line.matchAll(PAIR),
          ([, key = '', value]): ShufflePair => [key.replace(/["'“”]/g, ''), Number(value)],
        )
      : wordCountMap(encodeUtf8(line), 'plainWords').map(([word]): ShufflePair => [word, 1])
    const isPartlyRead = hasPairs && /[\p{L}\d]/u.test(line.replace(PAIR, '').replace(/\band\b/g, ''))
    if (pairs.length === 0 || isPartlyRead || pairs.some(([key, value]) => !/^[!-~]{1,16}$/.test(key) || value > 1e6))
      return invalidInputResult(
        `Line ${outputs.length + 1}: write words, or pairs such as (a, 1). A key has up to 16 ASCII characters, and a value is a whole number from 0 to 1,000,000.`,
      )
    outputs.push(pairs)
  }
  return { ok: true, value: outputs }
}

/** Parses the keys at which a new range starts, such as "h, p", or whole ranges, such as "a-g, h-o, p-z". */
export function parseRangeBoundaries(text: string, reducers: number): ParsedInput<string[]> {
  const entries = splitPastedList(text.toLowerCase().replace(/\s*(?:[-–]|\bto\b)\s*/g, '-'))
  const isRangeList =
    entries.length > 0 && entries.every((entry) => /^[a-z](?:-[a-z])?$/.test(entry)) && entries.join().includes('-')
  const hasGap = (range: string, i: number) =>
    i > 0 && range.charCodeAt(0) !== (entries[i - 1]?.at(-1) ?? '').charCodeAt(0) + 1
  if (isRangeList && entries.some(hasGap))
    return invalidInputResult('Each range must start at the letter after the range before it.')
  const boundaries = isRangeList ? entries.slice(1).map((range) => range.charAt(0)) : entries
  const invalid = boundaries.find((boundary) => !/^[a-z\d]{1,16}$/.test(boundary))
  if (invalid !== undefined) return invalidInputResult(`${quoteUserInput(invalid)} is not a boundary, such as k.`)
  if (entries.length > 0 && boundaries.length !== reducers - 1)
    return invalidInputResult(
      `This gives ${formatCount(boundaries.length + 1, 'range')} for ${formatCount(reducers, 'reducer')}. Enter one boundary fewer than there are reducers. For example, “h, p” gives 3 ranges.`,
    )
  return boundaries.every((boundary, i) => boundary > (boundaries[i - 1] ?? ''))
    ? { ok: true, value: boundaries }
    : invalidInputResult('Enter different boundaries in alphabetical order.')
}

/** Returns the key's values in each map task that emits the key. */
export function emittedValuesOfAskedKey({ mapOutputs, key }: ShuffleQuestion): number[][] {
  return mapOutputs
    .map((pairs) => pairs.filter(([other]) => other === key).map(([, value]) => value))
    .filter((values) => values.length > 0)
}

export function shuffleKeysOf({ mapOutputs }: SummingJob): string[] {
  return distinctItems(mapOutputs.flat().map(([key]) => key)).sort()
}

/** Returns all keys that go to the same reducer as the problem's key, including that key. */
export function keysOnSameReducerAsAskedKey(task: ShuffleQuestion): string[] {
  const reducerOf = (key: string) =>
    task.boundaries?.filter((boundary) => key.toLowerCase() >= boundary).length ??
    reducerForKey(key, task.partitioner ?? 'hash', task.reducers)
  return shuffleKeysOf(task).filter((key) => reducerOf(key) === reducerOf(task.key))
}

/**
 * Chooses a key that several map tasks emit, one of them more than once, so that a combiner makes a difference. The
 * key shares its reducer with another key. Its values are all different, so the student can enter them as a set.
 */
export function chooseShuffleQuestion(random: ProblemRandomGenerator): ShuffleQuestion {
  const reducers = random.integer(2, 3)
  const combiner = random.pick([false, true])
  for (;;) {
    const keys = random.shuffle('abcdef'.split('')).slice(0, 4)
    const mapOutputs = createArray(MAP_TASK_COUNT, () =>
      Array.from({ length: PAIRS_PER_MAP_TASK }, (): ShufflePair => [random.pick(keys), random.integer(1, 9)]),
    )
    const task = { mapOutputs, reducers, combiner, key: random.pick(keys) }
    const groups = emittedValuesOfAskedKey(task)
    const values = groups.flat()
    const isCombinable = groups.length >= 2 && values.length > groups.length
    const areDifferent = [values, groups.map(sumShuffleValues)].every((list) => new Set(list).size === list.length)
    const usedReducers = new Set(shuffleKeysOf(task).map((key) => reducerForKey(key, 'hash', reducers)))
    const isPartitioned = usedReducers.size === reducers && keysOnSameReducerAsAskedKey(task).length >= 2
    const fitsFigure = keys.every(
      (key) => emittedValuesOfAskedKey({ ...task, key }).flat().length <= MAX_VALUES_PER_KEY,
    )
    if (isCombinable && areDifferent && isPartitioned && fitsFigure) return task
  }
}
