import type { HandIn } from '../engine/lecture/handIn.ts'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import { createYieldToEventLoop } from '../experiments/experiment.ts'
import type { PracticeProblem } from '../problems/problem.ts'
import { createBoundedCache, getOrCompute, getOwnPropertyValue } from '../protocols/collections.ts'
import { toClassGrades } from './classGrades.ts'
import { gradeProblemAnswer, loadProblemGenerator } from './gradeProblem.ts'
import { gradeQuestion } from './gradeQuestion.ts'
import type { AnswerVerdict, ClassGrades, HandInFile, ItemGrade } from './grades.ts'
import { gradeTaskAnswer } from './gradeTask.ts'
import {
  type AssignmentItem,
  findSeedOfAnswer,
  hasPersonalNumbers,
  isPersonalSeed,
  listAssignmentItems,
} from './items.ts'
import { type ClassMarks, markClass, type TeacherInput } from './markClass.ts'
import { roundScore } from './markStudent.ts'
import { type ReceivedFile, receiveFile } from './receiveFiles.ts'
import { selectHandIns } from './selectHandIns.ts'
import { loadTaskSetup, type ScenarioLoadingOption } from './taskSetup.ts'

export interface GradingOptions extends ScenarioLoadingOption {
  /** Receives the number of hand-ins that are graded, and the number of all hand-ins. */
  onProgress?(done: number, total: number): void
  readonly signal?: AbortSignal
}

type AnswerGrader = (answer: unknown, student: string) => AnswerVerdict | Promise<AnswerVerdict>

/** Returns the reason why a lecture cannot be used for grading, or undefined if it can. */
export function explainWhyLectureCannotGrade({ assignment }: LectureDocument): string | undefined {
  if (assignment === undefined) return 'This file is a lecture, not an assignment.'
  return assignment.student_copy && 'This file is the students’ copy, which has no answers. Use the teacher’s file.'
}

/** Returns a function that lets other work run, and that rejects once `signal` is aborted. */
function createPause(signal: AbortSignal | undefined): () => Promise<void> {
  const yieldToEventLoop = createYieldToEventLoop({ progress() {}, cancelled: () => false })
  return async () => {
    await yieldToEventLoop(0)
    signal?.throwIfAborted()
  }
}

/**
 * Grades hand-ins and zip files of hand-ins, which are listed in the order of their arrival. Rejects only if the
 * assignment cannot be used, or with the reason of the aborted `signal`.
 */
export async function markHandIns(
  assignment: LectureDocument,
  files: readonly HandInFile[],
  options: GradingOptions & TeacherInput,
): Promise<ClassMarks> {
  const refusal = explainWhyLectureCannotGrade(assignment)
  if (refusal) throw new Error(refusal)
  const pause = createPause(options.signal)
  const received: ReceivedFile[][] = []
  // The files of one folder arrive together.
  for (const together of Map.groupBy(files, (file) => file.folder ?? file).values()) {
    const arrival = received.length
    for (const file of together) received.push(await receiveFile(file, arrival, pause))
  }
  const selection = selectHandIns(received.flat(), assignment.id)
  const handIns = [...selection.handInsByStudent.values()].flat()
  const graded = await gradeAnswers(
    assignment,
    handIns.map(({ handIn }) => handIn),
    options,
  )
  const grades = new Map(handIns.map(({ fingerprint }, i) => [fingerprint, graded[i] as ItemGrade[]]))
  return markClass(assignment, selection, grades, options)
}

/** Like `markHandIns`, but returns only the fields that the command prints. */
export async function gradeHandIns(...input: Parameters<typeof markHandIns>): Promise<ClassGrades> {
  return toClassGrades(input[0], await markHandIns(...input))
}

/** Returns the grades of all items for each hand-in. */
export async function gradeAnswers(
  assignment: LectureDocument,
  handIns: readonly HandIn[],
  options: GradingOptions,
): Promise<ItemGrade[][]> {
  const pause = createPause(options.signal)
  const graders = new Map<AssignmentItem, AnswerGrader>()
  for (const item of listAssignmentItems(assignment)) {
    await pause()
    graders.set(item, await createAnswerGrader(assignment, item, options))
  }
  const results: ItemGrade[][] = []
  options.onProgress?.(0, handIns.length)
  for (const handIn of handIns) {
    const grades: ItemGrade[] = []
    for (const [item, gradeAnswer] of graders) {
      await pause()
      grades.push(await gradeItem(item, handIn, gradeAnswer))
    }
    results.push(grades)
    options.onProgress?.(results.length, handIns.length)
  }
  return results
}

async function createAnswerGrader(
  assignment: LectureDocument,
  item: AssignmentItem,
  options: ScenarioLoadingOption,
): Promise<AnswerGrader> {
  switch (item.kind) {
    case 'question':
      return (answer) => gradeQuestion(item.keyStep, answer)
    case 'problem': {
      const generate = await loadProblemGenerator(item)
      const getLatestProblem = createBoundedCache<PracticeProblem>(1)
      return (answer, student) => {
        const seed = findSeedOfAnswer(assignment.id, item, student, answer)
        const problem = getLatestProblem(String(seed), () => generate(seed))
        const isPersonal = hasPersonalNumbers(item) || isPersonalSeed(assignment.id, item, student, seed)
        return gradeProblemAnswer(problem, answer, isPersonal)
      }
    }
    case 'task': {
      const setup = await loadTaskSetup(item, options)
      const replays = new Map<string, Promise<AnswerVerdict>>()
      return (answer) => getOrCompute(replays, toCanonicalJson(answer), () => gradeTaskAnswer(setup, answer))
    }
  }
}

async function gradeItem({ id, points }: AssignmentItem, handIn: HandIn, grade: AnswerGrader): Promise<ItemGrade> {
  const answer = getOwnPropertyValue(handIn.answers, id) ?? undefined
  const withoutPoints = (reason: string) => ({ id, score: 0, max: points, reason })
  if (answer === undefined) return withoutPoints('No answer.')
  try {
    const { share, ...texts } = await grade(answer, handIn.student)
    return {
      id,
      score: roundScore(points * share),
      max: points,
      ...(points === 0 && { correct: share === 1 }),
      ...texts,
    }
  } catch (error) {
    return { ...withoutPoints(`The answer cannot be graded: ${thrownErrorMessage(error)}`), undecided: true }
  }
}
