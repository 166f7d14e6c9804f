import { OWN_PROBLEM_LIMITS, type OwnProblem } from '../../../engine/lecture/ownProblem.ts'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput } from '../../../engine/text/parsedInput.ts'
import type { ProblemFieldTexts, SolvedProblem } from '../../../problems/definition.ts'

/** How a lecture shows a problem: as its worked solution, as a run with key steps, or as a question for the class. */
export type ProblemUse = 'solution' | 'run' | 'question'

/** How the teacher changes a problem's task. It is kept while the values, and with them the parts, change. */
export interface TaskChoices {
  /** Undefined as long as the task follows the values. */
  readonly wording?: string
  /** Undefined as long as all parts are asked. */
  readonly parts?: readonly number[]
}

/** Returns the numbers of the asked parts that the problem has. */
export const listAskedParts = (problem: SolvedProblem, { parts }: TaskChoices): number[] =>
  inclusiveIntegerRange(1, problem.parts.length).filter((number) => parts?.includes(number) ?? true)

export function createOwnProblem(
  values: ProblemFieldTexts,
  problem: SolvedProblem,
  choices: TaskChoices,
): ParsedInput<OwnProblem> {
  const parts = listAskedParts(problem, choices)
  const wording = choices.wording?.trim()
  if (parts.length === 0) return invalidInputResult('Choose at least one part.')
  if (wording && wording.length > OWN_PROBLEM_LIMITS.wording)
    return invalidInputResult(`Shorten the task to ${OWN_PROBLEM_LIMITS.wording} characters.`)
  const value = {
    values,
    ...(wording && wording !== problem.headline && { wording }),
    ...(parts.length < problem.parts.length && { parts }),
  }
  return { ok: true, value }
}
