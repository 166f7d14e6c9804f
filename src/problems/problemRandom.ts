import { RandomStream } from '../engine/kernel/random.ts'
import { compareNumbers } from '../engine/text/collections.ts'

/**
 * Random choices for a problem generator. Do not change these methods: a seed must give the same problem in every
 * release.
 */
export interface ProblemRandomGenerator {
  /** Returns an integer from `min` to `max`, both included. */
  integer(min: number, max: number): number
  pick<Item>(items: readonly Item[]): Item
  /** Returns a copy of the items in random order. */
  shuffle<Item>(items: readonly Item[]): Item[]
  /** Returns `count` different integers from `min` to `max`, in ascending order. */
  distinctIntegers(count: number, min: number, max: number): number[]
}

/** Each type has its own random stream, so one seed gives unrelated problems of different types. */
export function createProblemRandomGenerator(type: string, seed: number): ProblemRandomGenerator {
  const stream = new RandomStream(seed, `problem/${type}`)
  const integer = (min: number, max: number) => min + stream.below(max - min + 1)
  return {
    integer,
    pick: <Item>(items: readonly Item[]) => items[stream.below(items.length)] as Item,
    shuffle<Item>(items: readonly Item[]) {
      const remaining = [...items]
      return items.flatMap(() => remaining.splice(stream.below(remaining.length), 1))
    },
    distinctIntegers(count, min, max) {
      if (count > max - min + 1) throw new RangeError(`There are fewer than ${count} integers from ${min} to ${max}.`)
      const chosen = new Set<number>()
      while (chosen.size < count) chosen.add(integer(min, max))
      return [...chosen].sort(compareNumbers)
    },
  }
}
