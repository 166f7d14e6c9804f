import { expect, it } from 'vitest'
import { formatProblemFields, solveTypedProblem } from '../../../src/problems/definition.ts'
import { formatStudentAnswer, gradeProblemAnswers } from '../../../src/problems/marking.ts'
import { parseStudentAnswer } from '../../../src/problems/parseEntry.ts'
import type { PracticeProblem, ProblemPart, ProblemPartValue } from '../../../src/problems/problem.ts'
import { createProblemRandomGenerator } from '../../../src/problems/problemRandom.ts'
import { PROBLEM_TYPES } from '../../../src/problems/problemTypes.ts'
import { inputCount } from '../../support/inputCount.ts'
import { recordProblem, splitProblemByRun } from './keyStepChecks.ts'

/** The result of a direct computation: the problem's `answer`, and the `expected` value of each part. */
export interface DirectSolution {
  readonly answer: unknown
  readonly parts: readonly ProblemPartValue[]
}

export async function loadGenerator(typeId: string) {
  const type = PROBLEM_TYPES.find(({ id }) => id === typeId)
  if (type === undefined) throw new Error(`The problem type ${typeId} is not registered.`)
  return type.load()
}

/**
 * Defines the tests that every problem type needs: 2 seeds in the quick tier, and many more with the tag `slow`.
 *
 * @param solve computes the solution from the problem's `given`. It must use nothing from `src`.
 * @param checkMore makes further assertions about each problem, for example that it is not trivial.
 */
export function testProblemType<Given>(
  typeId: string,
  solve: (given: Given) => DirectSolution,
  checkMore?: (problem: PracticeProblem) => void,
): void {
  const checkSeeds = async (count: number) => {
    const generate = await loadGenerator(typeId)
    const definition = await PROBLEM_TYPES.find(({ id }) => id === typeId).loadDefinition()
    const checked = new Set<string>()
    for (let seed = 1; seed <= count; seed++) {
      const given = definition.generate(createProblemRandomGenerator(typeId, seed))
      // Some types have few different problems, and equal values give the same problem.
      if (checked.has(JSON.stringify(given))) continue
      checked.add(JSON.stringify(given))
      const problem = generate(seed)
      const name = `${typeId}, seed ${seed}`
      const solution = solve(JSON.parse(JSON.stringify(problem.given)))
      expect([problem.type, problem.seed]).toEqual([typeId, seed])
      expect(problem.answer, name).toEqual(solution.answer)
      expect(
        problem.parts.map(({ expected }) => expected),
        name,
      ).toEqual(solution.parts)
      expectMarking(problem, solution.parts, name)
      expect(
        problem.parts.map(({ at }) => at),
        name,
      ).not.toContain(undefined)
      expectStepsInRun(problem, name)
      checkMore?.(problem)
      const typed = solveTypedProblem(definition, formatProblemFields(definition, given))
      expect(typed.error ?? typed.problem.answer, `${name}, entered as an exercise`).toEqual(solution.answer)
    }
  }
  it(`${typeId} agrees with a direct computation for 2 seeds`, () => checkSeeds(2))
  it(`${typeId} agrees with a direct computation for many seeds`, { tags: ['slow'], timeout: 900_000 }, () =>
    checkSeeds(inputCount(500)),
  )
}

/** Returns values that a student could enter and that differ from the right value. */
export function wrongValuesFor({ input, expected }: ProblemPart): ProblemPartValue[] {
  if (input.kind === 'choice') return input.options.filter((option) => option !== expected)
  if (typeof expected !== 'object') return [Number(expected) + 1, Number(expected) - 1]
  const longer = [...expected, Math.max(0, ...expected) + 1]
  return expected.length === 0 ? [longer] : [longer, expected.slice(1)]
}

function expectMarking(problem: PracticeProblem, right: readonly ProblemPartValue[], name: string): void {
  const typed = problem.parts.map((part, index) => {
    const parsed = parseStudentAnswer(part, formatStudentAnswer(right[index] ?? ''))
    return parsed.ok ? parsed.value : undefined
  })
  expect(gradeProblemAnswers(problem, typed).isCorrect, name).toBe(true)
  problem.parts.forEach((part, changed) => {
    for (const wrong of wrongValuesFor(part)) {
      const values = right.map((value, index) => (index === changed ? wrong : value))
      const marks = gradeProblemAnswers(problem, values).parts.map(({ isCorrect }) => isCorrect)
      expect(marks, name).toEqual(right.map((_, index) => index !== changed))
    }
  })
  const allWrong = problem.parts.map((part) => wrongValuesFor(part)[0])
  expect(JSON.stringify([problem.draw(), problem.draw(allWrong)]), name).not.toMatch(/NaN|undefined|:null/)
}

export function expectStepsInRun(problem: PracticeProblem, name: string): void {
  for (const ofOneRun of splitProblemByRun(problem)) {
    const { keySteps, steps } = recordProblem(ofOneRun)
    const reached = keySteps.filter((_, index) => steps[index] !== undefined).map(({ at }) => at)
    for (const { at } of ofOneRun.parts) if (at !== undefined) expect(reached, name).toContain(at)
  }
}
