import { encodeUtf8 } from '../../engine/input/utf8.ts'
import { createArray, distinctItems } from '../../engine/text/collections.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import type { Partitioner } from '../../protocols/mapreduce/config.ts'
import { reducerForKey } from '../../protocols/mapreduce/data/partitioners.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import type { ShufflePair } from './observedReducers.ts'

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

export interface JobSystem extends SummingJob {
  readonly combiner: boolean
  /** The text whose words the map tasks emit. Absent if the pairs themselves are given. */
  readonly text?: { readonly splits: readonly string[]; readonly words: 'plain' | 'asTheyStand' }
}

export interface ShuffleQuestion extends JobSystem {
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

/** Returns words such as "at or after h but before p". */
export function describeKeyRange(boundaries: readonly string[], reducer: number): string {
  const [from, before] = [boundaries[reducer - 1], boundaries[reducer]]
  return [from && `at or after ${from}`, before && `before ${before}`].filter(Boolean).join(' but ')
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
    reducerForKey(encodeUtf8(key), task.partitioner ?? 'hash', task.reducers)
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
