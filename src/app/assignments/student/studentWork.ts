import * as v from 'valibot'
import { create } from 'zustand'
import { type AssignmentItem, normalizeStudentId } from '../../../assignments/items.ts'
import { type LectureDocument, type LectureStop, stopToJsonValue } from '../../../engine/lecture/lecture.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { fnv1aHash } from '../../../engine/text/fnv1aHash.ts'
import { APP_VERSION } from '../../../engine/version.ts'
import { storedAnswersSchema } from '../../../loading/readUserActions.ts'
import { cacheByIdentity, getOwnPropertyValue } from '../../../protocols/collections.ts'
import { DraftStore } from '../../../store/drafts/DraftStore.ts'
import { privateStorage } from '../../../store/drafts/privateStorage.ts'
import { listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { assignmentTitles, lastStudentIds } from './startedAssignments.ts'

const workSchema = v.object({
  /** By item ID. The answer to an item that the teacher has removed stays, because the item may return. */
  answers: storedAnswersSchema,
  /** By item ID and version of the task, whether the answer met every goal. Two tabs may show different versions. */
  meetsGoals: v.record(v.string(), v.record(v.string(), v.boolean())),
  /** By item ID and function name, the text in a task's editor. It may not run, so it is not the answer. */
  typedCode: v.optional(v.record(v.string(), v.optional(v.record(v.string(), v.string())))),
  /** By item ID, the answer to the numbers that the student has switched away from. */
  answersSetAside: v.optional(v.record(v.string(), v.unknown())),
})

export type StudentWork = v.InferOutput<typeof workSchema>

/** The text in a task's editor, by function name. */
export type TypedCode = Readonly<Record<string, string>>

/** Reads all work, and writes a teacher's trial answers, which are as secret as the answer key. */
const works = new DraftStore('assignmentWork.', v.parser(workSchema), privateStorage)

/** Writes a student's work, which needs no password. */
const plainWorks = new DraftStore('assignmentWork.', v.parser(workSchema))

/** Returns undefined unless this browser also has the assignment as its teacher. */
export const findTeacherDraftId = (assignmentId: string): string | undefined =>
  listLectureDrafts().find((draft) => draft.assignmentId === assignmentId)?.id

/** The student of each assignment in this tab. Another tab must not change the student in the middle of an answer. */
const studentsOfTab = new Map<string, string | undefined>()

/** A component that reads students or their work calls this hook, so that it renders again after a change. */
export const useWorkRevision = create<number>()(() => 0)

export const announceWorkChange = (): void => useWorkRevision.setState((revision) => revision + 1, true)

export const watchWorkInOtherTabs = (): (() => void) => works.watchOtherTabs(announceWorkChange)

export function readStudentId(assignmentId: string): string | undefined {
  if (studentsOfTab.get(assignmentId) === undefined) studentsOfTab.set(assignmentId, lastStudentIds.read(assignmentId))
  return studentsOfTab.get(assignmentId)
}

export function setStudentId(assignmentId: string, studentId: string): void {
  studentsOfTab.set(assignmentId, studentId)
  lastStudentIds.write(assignmentId, studentId, false, STORAGE_NOTICE)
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
  lastStudentIds.isUnsaved(assignmentId) || works.isUnsaved(formatWorkId(assignmentId, studentId))

/** Applies a change to the stored work, which another tab may have changed since this tab showed it. */
export function updateWork(
  assignmentId: string,
  studentId: string,
  change: (old: StudentWork) => Partial<StudentWork>,
): void {
  const old = readWork(assignmentId, studentId)
  const store = findTeacherDraftId(assignmentId) !== undefined ? works : plainWorks
  store.write(formatWorkId(assignmentId, studentId), { ...old, ...change(old) }, true, STORAGE_NOTICE)
  announceWorkChange()
}

/** Replaces some answers, and keeps the others. */
export const saveAnswers = (
  assignmentId: string,
  studentId: string,
  answers: Readonly<Record<string, unknown>>,
): void =>
  updateWork(assignmentId, studentId, (old) => ({
    answers: { ...old.answers, ...answers },
    meetsGoals: Object.fromEntries(Object.entries(old.meetsGoals).filter(([id]) => !Object.hasOwn(answers, id))),
  }))

export const saveTypedCode = (
  assignmentId: string,
  studentId: string,
  itemId: string,
  change: (old: TypedCode | undefined) => TypedCode | undefined,
): void =>
  updateWork(assignmentId, studentId, ({ typedCode }) => ({
    typedCode: { ...typedCode, [itemId]: change(getOwnPropertyValue(typedCode ?? {}, itemId)) },
  }))

/** Changes whenever the teacher edits the stop, which holds the task and its scenario, and with the app's checks. */
export const getVersionOfStop = cacheByIdentity((stop: LectureStop): string =>
  String(fnv1aHash(APP_VERSION + JSON.stringify(stopToJsonValue(stop)))),
)

/** Stores whether an answer meets every goal of this version of the task, unless another answer has replaced it. */
export function saveVerdict(
  assignmentId: string,
  studentId: string,
  { id, stop }: AssignmentItem,
  answer: unknown,
  isMet: boolean,
): void {
  const { answers, meetsGoals } = readWork(assignmentId, studentId)
  const version = getVersionOfStop(stop)
  // Two tabs share one record, so a tab that only shows the work should not write it.
  if (!haveSameJsonText(answers[id], answer) || meetsGoals[id]?.[version] === isMet) return
  updateWork(assignmentId, studentId, () => ({
    meetsGoals: { ...meetsGoals, [id]: { ...meetsGoals[id], [version]: isMet } },
  }))
}

export const rememberAssignmentTitle = ({ id, title }: LectureDocument): void =>
  void assignmentTitles.write(id, title, false, STORAGE_NOTICE)
