import type { ProblemPartValue } from '../problem.ts'
import {
  emittedValuesOfAskedKey,
  keysOnSameReducerAsAskedKey,
  type ShuffleAnswer,
  type ShuffleQuestion,
  sumShuffleValues,
} from './shuffleTask.ts'

export function explainWrongReducerIndex(
  { reducers, partitioner }: ShuffleQuestion,
  { reducer }: ShuffleAnswer,
  value: ProblemPartValue,
): string | undefined {
  const isOffByOne = value === reducer + 1
  if (partitioner === 'firstLetter') return isOffByOne ? 'Reducers are numbered from 0.' : undefined
  if (isOffByOne) return `Reducers are numbered from 0, so the remainder ${reducer} is already the reducer’s number.`
  return typeof value === 'number' && value >= reducers
    ? `There is no reducer ${value}. Take the remainder of the hash after division by ${reducers}.`
    : undefined
}

export function explainWrongReducerInputValues(
  task: ShuffleQuestion,
  { values, output }: ShuffleAnswer,
  value: ProblemPartValue,
): string | undefined {
  if (typeof value !== 'object') return undefined
  const { key, combiner, mapOutputs } = task
  const groups = emittedValuesOfAskedKey(task)
  const isEntered = (list: readonly number[]) =>
    list.every((item) => value.includes(item)) && value.every((item) => list.includes(item))
  if (combiner && isEntered(groups.flat()))
    return `These are the values before the combiner runs. Each map task sends only its sum for key ${key}.`
  if (!combiner && isEntered(groups.map(sumShuffleValues)))
    return 'This job has no combiner, so the map tasks do not add up their values before the shuffle.'
  if (isEntered([output]))
    return `The sum ${output} is the output of reduce. Values from different map tasks reach the reducer separately.`
  if (value.every((item) => values.includes(item)))
    return `Some values are missing. The reducer fetches key ${key} from every map task.`
  const reducerKeys = keysOnSameReducerAsAskedKey(task)
  const valuesOfAllKeys = mapOutputs.flat().flatMap(([other, item]) => (reducerKeys.includes(other) ? [item] : []))
  return isEntered(valuesOfAllKeys)
    ? `The reducer groups its pairs by key, so list only the values of key ${key}.`
    : undefined
}

/** A number that several mistakes give does not show which one the student made, so it gets only the method. */
export function explainOnlyMatchingMistake(
  candidates: readonly (string | false)[],
  method: string,
): string | undefined {
  const reasons = candidates.filter((reason) => reason !== false)
  return reasons.length > 1 ? method : reasons[0]
}

export function explainWrongReduceOutput(
  task: ShuffleQuestion,
  { values }: ShuffleAnswer,
  value: ProblemPartValue,
): string | undefined {
  const groups = emittedValuesOfAskedKey(task)
  return explainOnlyMatchingMistake(
    [
      (value === values.length || value === groups.flat().length) &&
        'Reduce adds up the values. It does not count them.',
      groups.some((group) => sumShuffleValues(group) === value) &&
        `The sum ${String(value)} covers only one map task. Reduce adds up the values from all map tasks.`,
    ],
    `Add up the values of key ${task.key} from all map tasks.`,
  )
}

export function explainWrongShufflePairCount(
  task: ShuffleQuestion,
  { values }: ShuffleAnswer,
  value: ProblemPartValue,
): string | undefined {
  const { key, combiner, mapOutputs } = task
  const reducerKeys = keysOnSameReducerAsAskedKey(task)
  const emittedKeys = mapOutputs.map((pairs) =>
    pairs.map(([other]) => other).filter((other) => reducerKeys.includes(other)),
  )
  return explainOnlyMatchingMistake(
    [
      combiner &&
        value === emittedKeys.flat().length &&
        'You counted the pairs before the combiner runs. Each map task sends at most one pair for each key.',
      !combiner &&
        value === sumShuffleValues(emittedKeys.map((keys) => new Set(keys).size)) &&
        'This job has no combiner, so a map task sends every pair, even if it has several pairs with the same key.',
      value === values.length &&
        `You counted only the pairs with key ${key}. The partition function sends more than one key to this reducer.`,
      value === reducerKeys.length && 'You counted the reducer’s keys. One key can arrive in several pairs.',
    ],
    `First find all keys that go to the same reducer as key ${key}. Then count ${combiner ? 'their pairs after the combiner' : 'all their pairs'} in every map task.`,
  )
}
