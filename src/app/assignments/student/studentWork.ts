import * as v from 'valibot'
import { create } from 'zustand'
import type { ItemAnswer, TaskAnswer } from '../../../assignments/handIn.ts'
import { type AssignmentItem, normalizeStudentId } from '../../../assignments/items.ts'
import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import { fnv1aHash } from '../../../engine/text/fnv1aHash.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { DraftStore } from '../../../store/drafts/DraftStore.ts'

const workSchema = v.object({
  /** By item ID. The answer to an item that the teacher has removed stays, because the item may return. */
  answers: v.record(v.string(), v.unknown()),
  /** By item ID and version of the task, whether the answer met every goal. Two tabs may show different versions. */
  meetsGoals: v.record(v.string(), v.record(v.string(), v.boolean())),
  /** By item ID and function name, the text in a task's editor. It may not run, so it is not part of a hand-in. */
  typedCode: v.optional(v.record(v.string(), v.optional(v.record(v.string(), v.string())))),
})

export type StudentWork = v.InferOutput<typeof workSchema>

const works = new DraftStore('assignmentWork.', v.parser(workSchema))
const lastStudents = new DraftStore('assignmentStudent.', v.parser(v.string()))
const overviewPaths = new DraftStore('assignmentPath.', v.parser(v.string()))

/** The student of each assignment in this tab. Another tab must not change the student in the middle of an answer. */
const studentsOfTab = new Map<string, string | undefined>()

/** A component that reads students or their work calls this hook, so that it renders again after a change. */
export const useWorkRevision = create<number>()(() => 0)

const announceWorkChange = (): void => useWorkRevision.setState((revision) => revision + 1, true)

export const watchWorkInOtherTabs = (): (() => void) => works.watchOtherTabs(announceWorkChange)

export function readStudentId(assignmentId: string): string | undefined {
  if (studentsOfTab.get(assignmentId) === undefined) studentsOfTab.set(assignmentId, lastStudents.read(assignmentId))
  return studentsOfTab.get(assignmentId)
}

export function setStudentId(assignmentId: string, studentId: string): void {
  studentsOfTab.set(assignmentId, studentId)
  lastStudents.write(assignmentId, studentId, false, STORAGE_NOTICE)
  announceWorkChange()
}

const STORAGE_NOTICE = {
  kind: 'info',
  title: 'The browser cannot store your answers',
  lines: ['A reload clears them. Click “Hand in” before you leave. You can open that file later to continue.'],
} as const

const formatWorkId = (assignmentId: string, studentId: string) => `${assignmentId}/${normalizeStudentId(studentId)}`

export const readWork = (assignmentId: string, studentId: string): StudentWork =>
  works.read(formatWorkId(assignmentId, studentId)) ?? { answers: {}, meetsGoals: {} }

/** Before the first answer, a refused student ID shows that the browser stores nothing. */
export const isWorkUnsaved = (assignmentId: string, studentId: string): boolean =>
  lastStudents.isUnsaved(assignmentId) || works.isUnsaved(formatWorkId(assignmentId, studentId))

function updateWork(assignmentId: string, studentId: string, change: (old: StudentWork) => Partial<StudentWork>): void {
  const old = readWork(assignmentId, studentId)
  works.write(formatWorkId(assignmentId, studentId), { ...old, ...change(old) }, true, STORAGE_NOTICE)
  announceWorkChange()
}

/** Replaces some answers, and keeps the others. */
export const saveAnswers = (
  assignmentId: string,
  studentId: string,
  answers: Readonly<Record<string, ItemAnswer>>,
): void =>
  updateWork(assignmentId, studentId, (old) => ({
    answers: { ...old.answers, ...answers },
    meetsGoals: Object.fromEntries(Object.entries(old.meetsGoals).filter(([id]) => !Object.hasOwn(answers, id))),
  }))

export const saveTypedCode = (
  assignmentId: string,
  studentId: string,
  itemId: string,
  code: TaskAnswer['functions'],
): void => updateWork(assignmentId, studentId, ({ typedCode }) => ({ typedCode: { ...typedCode, [itemId]: code } }))

/** Changes whenever the teacher edits the stop, which holds the task and its scenario. */
export const getVersionOfStop = cacheByIdentity((stop: LectureStop): string => String(fnv1aHash(JSON.stringify(stop))))

/** Stores whether the saved answer meets every goal of this version of the task. */
export const saveVerdict = (
  assignmentId: string,
  studentId: string,
  { id, stop }: AssignmentItem,
  isMet: boolean,
): void =>
  updateWork(assignmentId, studentId, ({ meetsGoals }) => ({
    meetsGoals: { ...meetsGoals, [id]: { ...meetsGoals[id], [getVersionOfStop(stop)]: isMet } },
  }))

/** Stores the URL path of the version that was opened last, so that a hand-in can lead back to its assignment. */
export const rememberAssignmentPath = (assignmentId: string, path: string): void =>
  void overviewPaths.write(assignmentId, path, false, STORAGE_NOTICE)

export const readAssignmentPath = (assignmentId: string): string | undefined => overviewPaths.read(assignmentId)
