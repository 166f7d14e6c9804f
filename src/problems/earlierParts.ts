// The seed of an own problem is a hash of its values and its asked parts. So an answer's seed tells which parts its
// student saw, even after the teacher has ticked or unticked some.

import { getSeedOfOwnProblem, type OwnProblem } from '../engine/lecture/ownProblem.ts'
import { createArray } from '../engine/text/collections.ts'

/** Covers every selection from 12 parts. In a larger problem, the selections nearest to the current one are tried. */
const MAX_SELECTIONS = 2 ** 12

function* listCombinations(items: readonly number[], size: number): Generator<number[]> {
  if (size === 0) yield []
  else
    for (const [i, item] of items.entries())
      for (const others of listCombinations(items.slice(i + 1), size - 1)) yield [item, ...others]
}

function* listSelections(all: readonly number[], asked: readonly number[]): Generator<readonly number[]> {
  yield all
  const askedSet = new Set(asked)
  for (const changeCount of all)
    for (const changed of listCombinations(all, changeCount))
      yield all.filter((part) => askedSet.has(part) !== changed.includes(part))
}

/** Returns the numbers of the parts that were asked under this seed, or undefined if the values differed. */
export function findEarlierParts(
  typeId: string,
  own: OwnProblem,
  partCount: number,
  seed: number,
): readonly number[] | undefined {
  const all = createArray(partCount, (i) => i + 1)
  const hasSeed = (parts: readonly number[] | undefined) => getSeedOfOwnProblem(typeId, { ...own, parts }) === seed
  if (hasSeed(undefined)) return all
  let triedCount = 0
  for (const parts of listSelections(all, own.parts ?? all)) {
    if (hasSeed(parts)) return parts
    if (++triedCount > MAX_SELECTIONS) break
  }
  return undefined
}
