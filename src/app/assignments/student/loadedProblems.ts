import type { AssignmentItem } from '../../../assignments/items.ts'
import { findOwnProblem } from '../../../engine/lecture/lectureKeyStep.ts'
import { loadProblemOfScreen } from '../../../problems/loadProblemOfScreen.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'

const problems = new Map<string, PracticeProblem>()

const formatKey = ({ stop }: AssignmentItem, seed: number): string => `${stop.practice}/${seed}`

/** Returns undefined until `loadProblem` has loaded the problem. */
export const getLoadedProblem = (item: AssignmentItem, seed: number): PracticeProblem | undefined =>
  problems.get(formatKey(item, seed))

export async function loadProblem(item: AssignmentItem, seed: number): Promise<void> {
  const generate = await loadProblemOfScreen(item.stop.practice ?? '', findOwnProblem(item.keyStep))
  if (!getLoadedProblem(item, seed)) problems.set(formatKey(item, seed), generate(seed))
}
