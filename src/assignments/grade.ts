import { groupItemsBy } from '../engine/groupItemsBy.ts'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { addToCount, findById } from '../engine/text/collections.ts'
import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { formatCount } from '../engine/text/plural.ts'
import { createYieldToEventLoop } from '../experiments/experiment.ts'
import type { PracticeProblem } from '../problems/problem.ts'
import { createBoundedCache, getOrCompute, getOwnPropertyValue, sumOfField } from '../protocols/collections.ts'
import { gradeProblemAnswer, loadProblemGenerator } from './gradeProblem.ts'
import type { AnswerVerdict, ClassGrades, HandInFile, ItemGrade, RejectedFile, StudentGrade } from './grades.ts'
import { gradeTaskAnswer } from './gradeTask.ts'
import type { HandIn } from './handIn.ts'
import {
  type AssignmentItem,
  getSeedOfProblem,
  hasPersonalNumbers,
  listAssignmentItems,
  normalizeStudentId,
} from './items.ts'
import { MAX_NOTES, parseHandIn } from './parseHandIn.ts'
import { DAMAGED_ANSWER_TEXT, loadTaskSetup, type ScenarioLoadingOption } from './taskSetup.ts'
import { unpackFiles } from './unpackFiles.ts'

export interface GradingOptions extends ScenarioLoadingOption {
  /** Receives the number of hand-ins that are graded, and the number of all hand-ins. */
  onProgress?(done: number, total: number): void
  readonly signal?: AbortSignal
}

interface ParsedFile {
  readonly file: string
  readonly handIn: HandIn
  readonly notes: readonly string[]
}

type AnswerGrader = (answer: unknown, student: string) => AnswerVerdict | Promise<AnswerVerdict>

/** Returns the reason why a lecture cannot be used for grading, or undefined if it can. */
export function explainWhyLectureCannotGrade({ assignment }: LectureDocument): string | undefined {
  if (assignment === undefined) return 'This file is a lecture, not an assignment.'
  return assignment.student_copy && 'This file is the students’ copy, which has no answers. Use the teacher’s file.'
}

/**
 * Grades hand-ins and zip files of hand-ins. Rejects only if the assignment cannot be used, or with the reason of the
 * aborted `signal`. `handIns` has each student's answers by the `file` of their grade.
 */
export async function gradeHandIns(
  assignment: LectureDocument,
  files: readonly HandInFile[],
  options: GradingOptions,
): Promise<ClassGrades & { handIns: Map<string, HandIn> }> {
  const refusal = explainWhyLectureCannotGrade(assignment)
  if (refusal) throw new Error(refusal)
  const yieldToEventLoop = createYieldToEventLoop({ progress() {}, cancelled: () => false })
  async function pause(): Promise<void> {
    await yieldToEventLoop(0)
    options.signal?.throwIfAborted()
  }
  const { accepted, rejected } = await readHandIns(assignment, files, pause)
  const items = listAssignmentItems(assignment)
  const graders = new Map<AssignmentItem, AnswerGrader>()
  for (const item of items) {
    await pause()
    graders.set(item, await createAnswerGrader(assignment, item, options))
  }
  const students: StudentGrade[] = []
  options.onProgress?.(0, accepted.length)
  for (const parsed of accepted) {
    const grades: ItemGrade[] = []
    for (const [item, gradeAnswer] of graders) {
      await pause()
      grades.push(await gradeItem(item, parsed.handIn, gradeAnswer))
    }
    students.push(summarizeStudent(parsed, grades))
    options.onProgress?.(students.length, accepted.length)
  }
  const collator = new Intl.Collator('en', { numeric: true })
  students.sort((a, b) => collator.compare(a.id, b.id))
  return { students, rejected, handIns: new Map(accepted.map(({ file, handIn }) => [file, handIn])) }
}

async function readHandIns({ id }: LectureDocument, files: readonly HandInFile[], pause: () => Promise<void>) {
  const parsedFiles: ParsedFile[] = []
  const rejected: RejectedFile[] = []
  const nameCounts = new Map<string, number>()
  // Files from different folders may arrive under the same name.
  const toUniqueName = (name: string): string => {
    const count = addToCount(nameCounts, name)
    return count === 1 ? name : toUniqueName(`${name} (${count})`)
  }
  for (const unpacked of await unpackFiles(files, pause)) {
    await pause()
    const file = toUniqueName('reason' in unpacked ? unpacked.file : unpacked.name)
    const parsed = 'reason' in unpacked ? ({ ...unpacked, ok: false } as const) : parseHandIn(unpacked.content)
    if (!parsed.ok) rejected.push({ file, reason: parsed.reason })
    else if (parsed.handIn.assignment === id) parsedFiles.push({ ...parsed, file })
    else {
      const other = quoteUserInput(parsed.handIn.assignment)
      rejected.push({ file, reason: `This hand-in is for another assignment: ${other}, not “${id}”.` })
    }
  }
  const accepted: ParsedFile[] = []
  for (const group of groupItemsBy(parsedFiles, ({ handIn }) => normalizeStudentId(handIn.student)).values()) {
    if (group.length === 1) accepted.push(group[0])
    else for (const one of group) rejected.push({ file: one.file, reason: describeRepeatedId(one, group) })
  }
  return { accepted, rejected }
}

function describeRepeatedId(own: ParsedFile, group: readonly ParsedFile[]): string {
  const other = group.find((one) => one !== own)?.file
  const more = group.length > 2 ? ` and in ${formatCount(group.length - 2, 'other file')}` : ''
  return `The student ID “${own.handIn.student}” is also in ${other}${more}. Keep one of these files, and grade again.`
}

async function createAnswerGrader(
  assignment: LectureDocument,
  item: AssignmentItem,
  options: ScenarioLoadingOption,
): Promise<AnswerGrader> {
  if (item.kind === 'question') return (answer) => gradeChoice(item, answer)
  if (item.kind === 'problem') {
    const generate = await loadProblemGenerator(item)
    const getLatestProblem = createBoundedCache<PracticeProblem>(1)
    return (answer, student) => {
      const seed = getSeedOfProblem(assignment.id, item, student)
      const problem = getLatestProblem(String(seed), () => generate(seed))
      return gradeProblemAnswer(problem, answer, hasPersonalNumbers(item))
    }
  }
  const setup = await loadTaskSetup(item, options)
  const replays = new Map<string, Promise<AnswerVerdict>>()
  return (answer) => getOrCompute(replays, toCanonicalJson(answer), () => gradeTaskAnswer(setup, answer))
}

function gradeChoice({ keyStep }: AssignmentItem, answer: unknown): AnswerVerdict {
  if (typeof answer !== 'string') return { share: 0, reason: DAMAGED_ANSWER_TEXT }
  const choice = keyStep.choices?.find(({ text }) => text === answer)
  if (choice === undefined) {
    const quoted = quoteUserInput(answer)
    return { share: 0, answer: quoted, reason: `The question has no choice ${quoted}. It may have been edited since.` }
  }
  const reason = `${choice.correct ? 'Correct.' : 'This choice is wrong.'} ${choice.explanation ?? ''}`.trim()
  return { share: choice.correct ? 1 : 0, answer, reason }
}

const roundScore = (score: number) => Math.round(100 * score) / 100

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
    return withoutPoints(`The answer cannot be graded: ${thrownErrorMessage(error)}`)
  }
}

function summarizeStudent({ file, handIn, notes: fileNotes }: ParsedFile, items: ItemGrade[]): StudentGrade {
  const unknown = Object.keys(handIn.answers).filter((id) => !findById(items, id))
  const notes = [
    ...fileNotes,
    ...unknown
      .slice(0, MAX_NOTES)
      .map((id) => `The answer to ${quoteUserInput(id)} was ignored, because the assignment has no such item.`),
  ]
  const score = roundScore(sumOfField(items, 'score'))
  const max = roundScore(sumOfField(items, 'max'))
  return { id: handIn.student, score, max, items, file, ...(notes.length > 0 && { notes }) }
}
