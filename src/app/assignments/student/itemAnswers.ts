import * as v from 'valibot'
import type { ItemAnswer, TaskAnswer } from '../../../assignments/handIn.ts'
import { type AssignmentItem, getSeedOfProblem, listAssignmentItems } from '../../../assignments/items.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { getVersionOfStop, readWork, saveAnswers, saveTypedCode } from './studentWork.ts'

const problemAnswerSchema = v.object({ seed: v.number(), entries: v.array(v.string()) })

const taskAnswerSchema = v.object({
  moves: v.optional(v.array(v.looseObject({ do: v.string() }))),
  settings: v.optional(v.record(v.string(), v.unknown())),
  functions: v.optional(v.record(v.string(), v.string())),
  at: v.optional(v.string()),
})

/** An item, with one student's answer. */
export interface StudentItem extends AssignmentItem {
  readonly number: number
  readonly answer: ItemAnswer | undefined
  /** Undefined unless the item is a task, and the player has run its answer on this version of the task. */
  readonly meetsGoals: boolean | undefined
  readonly typedCode: TaskAnswer['functions']
}

/** Returns undefined for a damaged answer, and for an answer to a removed choice or to a problem with other numbers. */
function parseItemAnswer(assignmentId: string, studentId: string, item: AssignmentItem, answer: unknown) {
  if (item.kind === 'question') return item.keyStep.choices?.find(({ text }) => text === answer)?.text
  if (item.kind === 'task') return v.is(taskAnswerSchema, answer) ? answer : undefined
  const isOwn = v.is(problemAnswerSchema, answer) && answer.seed === getSeedOfProblem(assignmentId, item, studentId)
  return isOwn && answer.entries.some((entry) => entry.trim() !== '') ? answer : undefined
}

export function listStudentItems(
  assignment: LectureDocument,
  studentId: string,
  { answers, meetsGoals, typedCode } = readWork(assignment.id, studentId),
): StudentItem[] {
  return listAssignmentItems(assignment).map((item, i) => ({
    ...item,
    number: i + 1,
    answer: parseItemAnswer(assignment.id, studentId, item, answers[item.id]),
    meetsGoals: meetsGoals[item.id]?.[getVersionOfStop(item.stop)],
    typedCode: typedCode?.[item.id],
  }))
}

export const toAnswersById = (items: readonly StudentItem[]): Record<string, ItemAnswer> =>
  Object.fromEntries(items.flatMap(({ id, answer }) => (answer === undefined ? [] : [[id, answer]])))

/**
 * Gives a student the answers to the items that they have not answered. Returns the items for which they already have
 * a different answer, each with the answer that was not added.
 */
export function addMissingAnswers(
  assignment: LectureDocument,
  studentId: string,
  added: Parameters<typeof listStudentItems>[2],
): StudentItem[] {
  const own = listStudentItems(assignment, studentId)
  const offered = listStudentItems(assignment, studentId, added).filter(({ answer }) => answer !== undefined)
  const findOwnAnswer = ({ number }: StudentItem) => own[number - 1]?.answer
  const missing = offered.filter((item) => findOwnAnswer(item) === undefined)
  saveAnswers(assignment.id, studentId, toAnswersById(missing))
  for (const { id, typedCode, answer } of own)
    if (!typedCode && !answer && added?.typedCode?.[id])
      saveTypedCode(assignment.id, studentId, id, added.typedCode[id])
  return offered.filter((item) => !haveSameJsonText(findOwnAnswer(item) ?? item.answer, item.answer))
}
