import type { AssignmentItem } from '../../../assignments/items.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'
import { PROBLEM_TYPES } from '../../../problems/problemTypes.ts'

const problems = new Map<string, PracticeProblem>()

const formatKey = ({ stop }: AssignmentItem, seed: number): string => `${stop.practice}/${seed}`

/** Returns undefined until `loadProblem` has loaded the problem. */
export const getLoadedProblem = (item: AssignmentItem, seed: number): PracticeProblem | undefined =>
  problems.get(formatKey(item, seed))

export async function loadProblem(item: AssignmentItem, seed: number): Promise<void> {
  const generate = await findById(PROBLEM_TYPES, item.stop.practice)?.load()
  if (generate === undefined) throw new Error(`There is no problem type named “${item.stop.practice}”.`)
  if (!getLoadedProblem(item, seed)) problems.set(formatKey(item, seed), generate(seed))
}
