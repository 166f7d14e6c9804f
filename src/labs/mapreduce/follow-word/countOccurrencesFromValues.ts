import { sum } from 'd3-array'
import type { ValueOfPair } from '../../../protocols/mapreduce/state.ts'

/** Returns how often a word occurs: the sum of its values if they are counts, and otherwise the number of values. */
export function countOccurrencesFromValues(values: readonly ValueOfPair[]): number {
  const areCounts = values.every((value) => typeof value === 'number' && value > 0)
  return areCounts ? sum(values, Number) : values.length
}
