import { createArray, distinctItems, findById, idsOfItems, isNotUndefined } from '../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { generateProblemVariants } from './export/variants.ts'
import type { PracticeProblem, ProblemType } from './problem.ts'
import { createProblemRandomGenerator } from './problemRandom.ts'

export const MOCK_EXAM_PATH = '/practice/exam'
const MAX_EXAM_LENGTH = 20

/** The link names the types, and not the topics, so that it gives the same exam after a release adds types. */
export interface MockExamPlan {
  readonly seed: number
  readonly length: number
  /** The problems have these types in turn. */
  readonly types: readonly ProblemType[]
}

export interface MockExamProblem {
  readonly type: ProblemType
  readonly problem: PracticeProblem
}

/** Takes the first item of every list, then the second item of every list, and so on. */
const takeInTurns = <Item>(lists: readonly (readonly Item[])[], count: number): Item[] =>
  createArray(count, (turn) => lists.map((list) => list[turn]))
    .flat()
    .filter(isNotUndefined)
    .slice(0, count)

/** Chooses the types so that the exam covers as many topics as its length allows. */
export function planMockExam(offered: readonly ProblemType[], length: number, seed: number): MockExamPlan {
  const shuffled = createProblemRandomGenerator('exam', seed).shuffle(offered)
  const topics = distinctItems(shuffled.map(({ topic }) => topic))
  const typesByTopic = topics.map((topic) => shuffled.filter((type) => type.topic === topic))
  return { seed, length, types: takeInTurns(typesByTopic, length) }
}

export const formatMockExamPath = ({ seed, length, types }: MockExamPlan): string =>
  [MOCK_EXAM_PATH, seed, length, ...idsOfItems(types)].join('/')

/** Returns the path of an exam's problem, or of its overview if there is no index. */
export const formatExamPositionPath = (examPath: string, index: number | undefined): string =>
  index === undefined ? examPath : `${examPath}/problem/${index + 1}`

/** Separates the index of the open problem from the rest of an exam's link. */
export function splitExamPosition(link: string): { planText: string; position: number | undefined } {
  const [, planText = link, number] = /^(.*)\/problem\/(\d+)\/?$/.exec(link) ?? []
  return { planText, position: number === undefined ? undefined : Number(number) - 1 }
}

/** Reads `SEED/LENGTH/TYPE/TYPE/…`, the end of an exam's link. */
export function parseMockExamPlan(text: string, known: readonly ProblemType[]): ParsedInput<MockExamPlan> {
  const [, seed, lengthText, names] = /^(\d{1,15})\/(\d+)\/(.+?)\/?$/.exec(text) ?? []
  if (names === undefined) return invalidInputResult('The link must end with a seed, a length and the problem types.')
  const length = Number(lengthText)
  if (length < 1 || length > MAX_EXAM_LENGTH) return invalidInputResult(`An exam has 1 to ${MAX_EXAM_LENGTH} problems.`)
  const types: ProblemType[] = []
  for (const name of names.split('/')) {
    const type = findById(known, name)
    if (type === undefined) return invalidInputResult(`There is no problem type named ${quoteUserInput(name)}.`)
    if (types.includes(type)) return invalidInputResult(`The link names ${quoteUserInput(name)} twice.`)
    types.push(type)
  }
  return { ok: true, value: { seed: Number(seed), length, types } }
}

/** Do not change the order of the problems: a link must give the same exam in every release. */
export async function generateMockExam({ seed, length, types }: MockExamPlan): Promise<MockExamProblem[]> {
  const groups = await generateProblemVariants({ types, count: Math.ceil(length / types.length), firstSeed: seed })
  return takeInTurns(
    groups.map(({ type, problems }) => problems.map((problem) => ({ type, problem }))),
    length,
  )
}
