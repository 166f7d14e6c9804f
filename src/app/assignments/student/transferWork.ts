import { listChosenChoices, listUnknownChoiceTexts } from '../../../assignments/choices.ts'
import { isPersonalSeed, normalizeStudentId } from '../../../assignments/items.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { distinctItems, findById } from '../../../engine/text/collections.ts'
import { getOwnPropertyValue } from '../../../protocols/collections.ts'
import { findUnsavedCode, isBlankAnswer, listStudentItems, type StudentItem } from './itemAnswers.ts'
import { readWork, saveAnswers, saveTypedCode, type TypedCode } from './studentWork.ts'

/** A student's work on one item, as it is copied to or from a hand-in or another student ID. */
export interface ItemWork {
  readonly id: string
  readonly answer: unknown
  readonly unsavedCode?: TypedCode | undefined
}

/** Also lists the work on items that the current version of the assignment lacks. */
export function listStoredWork(assignmentId: string, studentId: string): ItemWork[] {
  const { answers, typedCode = {} } = readWork(assignmentId, studentId)
  return distinctItems([...Object.keys(answers), ...Object.keys(typedCode)]).flatMap((id) => {
    const stored = getOwnPropertyValue(answers, id)
    const answer = isBlankAnswer(stored) ? undefined : stored
    const unsavedCode = findUnsavedCode(getOwnPropertyValue(typedCode, id), answer)
    return answer === undefined && unsavedCode === undefined ? [] : { id, answer, unsavedCode }
  })
}

/** Replaces the code in the editors, and the answers. Work that holds only typed code leaves the answer as it is. */
export function replaceWork(assignmentId: string, studentId: string, work: readonly ItemWork[]): void {
  const answers = work.flatMap(({ id, answer }) => (answer === undefined ? [] : [[id, answer]]))
  if (answers.length > 0) saveAnswers(assignmentId, studentId, Object.fromEntries(answers))
  for (const { id, unsavedCode } of work) saveTypedCode(assignmentId, studentId, id, () => unsavedCode)
}

const isSameValue = (a: unknown, b: unknown): boolean => toCanonicalJson([a]) === toCanonicalJson([b])

/** Two wordings of one choice are the same answer. */
function isSameAnswer(item: StudentItem | undefined, a: unknown, b: unknown): boolean {
  const interpret = (answer: unknown) =>
    item?.kind === 'question'
      ? [listChosenChoices(item.keyStep, answer), listUnknownChoiceTexts(item.keyStep, answer)]
      : answer
  return isSameValue(interpret(a), interpret(b))
}

/** Gives a student the work that overwrites nothing. Returns the other work, which was not added. */
export function addWork(assignment: LectureDocument, studentId: string, added: readonly ItemWork[]): ItemWork[] {
  const items = listStudentItems(assignment, studentId)
  const stored = listStoredWork(assignment.id, studentId)
  const additions: ItemWork[] = []
  const conflicts: ItemWork[] = []
  for (const work of added) {
    const own = findById(stored, work.id)
    const hasOtherAnswer =
      work.answer !== undefined && !isSameAnswer(findById(items, work.id), own?.answer, work.answer)
    const hasOtherCode = work.unsavedCode !== undefined && !isSameValue(own?.unsavedCode, work.unsavedCode)
    if (!hasOtherAnswer && !hasOtherCode) continue
    if (own?.unsavedCode !== undefined || (hasOtherAnswer && own?.answer !== undefined)) conflicts.push(work)
    else additions.push(work)
  }
  replaceWork(assignment.id, studentId, additions)
  return conflicts
}

/** Copies work to a new student ID, except for answers to the old ID's personal numbers, which would earn nothing. */
export function copyWorkToStudent(assignment: LectureDocument, oldId: string, newId: string): void {
  if (normalizeStudentId(oldId) === normalizeStudentId(newId)) return
  const isPersonal = (item: StudentItem) =>
    item.kind === 'problem' && isPersonalSeed(assignment.id, item, oldId, item.seed)
  const items = listStudentItems(assignment, oldId).filter((item) => !isPersonal(item))
  addWork(assignment, newId, items)
}
