import { loadProblemGenerator, MAX_ENTRY_LENGTH } from '../../../assignments/gradeProblem.ts'
import type { HandIn } from '../../../assignments/handIn.ts'
import { type AssignmentItem, getSeedOfProblem, hasPersonalNumbers } from '../../../assignments/items.ts'
import { createModelTaskAnswer } from '../../../assignments/modelAnswers.ts'
import { createTaskAttempt } from '../../../assignments/taskAttempt.ts'
import type { TaskSetup } from '../../../assignments/taskSetup.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatStudentAnswer, gradeProblemAnswers, parseStudentAnswers } from '../../../problems/marking.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'
import { getOwnPropertyValue } from '../../../protocols/collections.ts'
import { formatLink } from '../../../store/url/link.ts'
import { findUrlOfStepThatExplainsAnswer } from '../../practice/partStepPath.ts'
import { getTaskSetup } from '../getTaskSetup.ts'

const MAX_TITLE_LENGTH = 120

/** Rejects if the grader refuses the answer. A run with moves opens at the step where the task starts. */
async function findPathOfAttempt(setup: TaskSetup, answer: unknown, author: string): Promise<string | undefined> {
  const { scenario, at } = await createTaskAttempt(setup, answer)
  const { page, title } = setup.item.stop
  if (scenario === undefined) return `/${page}${at && `/${at}`}`
  return formatLink({
    source: { builtIn: undefined },
    scenario: { ...scenario, title: `${author}: ${title}`.slice(0, MAX_TITLE_LENGTH).toWellFormed() },
    tree: { branches: [] },
    branch: 0,
    cursor: scenario.actions.length === setup.scenario?.actions.length ? 0 : setup.step,
  })
}

/** Opens the problem's run at the first wrong part. Without entries, that is the first part. */
async function findPathOfProblemRun(problem: PracticeProblem, entries: readonly string[]): Promise<string | undefined> {
  const values = parseStudentAnswers(problem, entries)
  const marks = gradeProblemAnswers(problem, values).parts
  const shown = problem.parts.flatMap((part, i) => (part.at === undefined ? [] : { part, i }))
  const found = shown.find(({ i }) => !marks[i]?.isCorrect) ?? shown.at(-1)
  if (!problem.scenario || !found) return undefined
  const wrongValue = marks[found.i]?.isCorrect ? undefined : values[found.i]
  return findUrlOfStepThatExplainsAnswer(problem.scenario, found.part, wrongValue)
}

const generateProblem = async ({ id }: LectureDocument, item: AssignmentItem, student: string) =>
  (await loadProblemGenerator(item))(getSeedOfProblem(id, item, student))

/** Returns the URL path of a student's attempt at a task, or of the run of the student's own problem. */
export async function findReplayPath(
  assignment: LectureDocument,
  item: AssignmentItem,
  { student, answers }: HandIn,
): Promise<string | undefined> {
  const answer = getOwnPropertyValue(answers, item.id)
  if (item.kind === 'question' || answer === undefined) return undefined
  if (item.kind === 'task') return findPathOfAttempt(await getTaskSetup(item), answer, student)
  const problem = await generateProblem(assignment, item, student)
  const { seed, entries } = fieldsOf(answer)
  const isOwn = seed === problem.seed && Array.isArray(entries)
  return findPathOfProblemRun(problem, isOwn ? entries.map((entry) => String(entry).slice(0, MAX_ENTRY_LENGTH)) : [])
}

/** Returns an item's correct answer in a few words, and the URL path of the run or page that shows it. */
export async function describeSolution(
  assignment: LectureDocument,
  item: AssignmentItem,
): Promise<{ answer: string; path?: string | undefined }> {
  if (hasPersonalNumbers(item)) return { answer: 'Personal numbers' }
  if (item.kind === 'problem') {
    const problem = await generateProblem(assignment, item, '')
    const answer = problem.parts.map(({ expected }) => formatStudentAnswer(expected)).join('; ')
    return { answer, path: await findPathOfProblemRun(problem, []) }
  }
  if (item.kind === 'task') {
    const setup = await getTaskSetup(item)
    const path = await findPathOfAttempt(setup, await createModelTaskAnswer(setup), 'Sample solution')
    return { answer: 'See the solution', path }
  }
  return { answer: (item.keyStep.choices ?? []).flatMap(({ text, correct }) => (correct ? text : [])).join(' or ') }
}
