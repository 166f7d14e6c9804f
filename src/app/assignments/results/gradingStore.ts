import { create } from 'zustand'
import { createDecisions } from '../../../assignments/decisions.ts'
import type { GradesByFingerprint } from '../../../assignments/markClass.ts'
import type { HandInSelection, SelectedHandIn } from '../../../assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { Decisions } from '../../../loading/readDecisions.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { requestPersistentStorage, writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { unlockAssignments } from '../teacher/unlockAssignments.tsx'
import { type ClassWork, NO_WORK } from './classWork.ts'
import { type StorageStatus, StoredClassWork } from './StoredClassWork.ts'

interface GradingState extends ClassWork {
  readonly assignmentId: string | undefined
  /** A sentence that explains an automatic choice of the assignment. */
  readonly note: string | undefined
  /** `version` only tells whether the grades are outdated. Read them with `getGradesOfVersion`. */
  readonly graded: { readonly version: LectureDocument; readonly grades: GradesByFingerprint } | undefined
  readonly storage: StorageStatus
}

/** The chosen assignment and its work. Change the work with `changeClassWork`, which also stores it. */
export const useGrading = create<GradingState>(() => ({
  ...NO_WORK,
  assignmentId: undefined,
  note: undefined,
  graded: undefined,
  storage: 'saved',
}))

/** The work in progress. It has its own store, so that a progress report does not render the tables again. */
export const useGradingJob = create<{
  readonly controller?: AbortController
  /** Present while hand-ins are graded. */
  readonly version?: LectureDocument
  readonly progress?: { readonly label: string; readonly share?: number; readonly done?: string }
}>(() => ({}))

export function cancelGradingJob(): void {
  useGradingJob.getState().controller?.abort()
}

const LAST_ASSIGNMENT_KEY = 'clusterscope.grading.assignment'

const workByAssignment = new Map<string, StoredClassWork>()

const askBeforeLeaving = (event: Event) => event.preventDefault()

function showWork(work: StoredClassWork): void {
  if (workByAssignment.values().some(({ hasUnsavedChanges }) => hasUnsavedChanges))
    addEventListener('beforeunload', askBeforeLeaving)
  else removeEventListener('beforeunload', askBeforeLeaving)
  if (work === getCurrentWork()) useGrading.setState({ ...work.value, storage: work.status })
}

function getCurrentWork(): StoredClassWork | undefined {
  const id = useGrading.getState().assignmentId
  return id === undefined ? undefined : getOrCompute(workByAssignment, id, () => new StoredClassWork(id, showWork))
}

/** Shows the stored work on an assignment. Work that was added before any assignment was chosen moves to this one. */
export async function selectAssignment(assignmentId: string, note?: string): Promise<void> {
  const before = useGrading.getState()
  useGrading.setState({ assignmentId, note })
  const work = getCurrentWork() as StoredClassWork
  // The ID only spares the teacher one choice, so a refusal needs no notice.
  writeToStorage(() => localStorage, LAST_ASSIGNMENT_KEY, assignmentId, 'alreadyShown')
  showWork(work)
  if (before.assignmentId === undefined) for (const change of changesWithoutAssignment.splice(0)) change()
  await work.synchronize()
  if (before.assignmentId !== assignmentId && work.missingLock) await unlockClassWork()
}

/** Returns to the assignment that the teacher graded last. */
export async function selectLastAssignment(): Promise<void> {
  const id = useGrading.getState().assignmentId === undefined ? readLastAssignmentId() : null
  if (id !== null) await selectAssignment(id)
}

function readLastAssignmentId(): string | null {
  try {
    return localStorage.getItem(LAST_ASSIGNMENT_KEY)
  } catch {
    return null
  }
}

const changesWithoutAssignment: (() => void)[] = []

/** `apply` must be pure, because it runs again on the stored value, which another tab may have changed. */
export function changeClassWork<Part extends keyof ClassWork>(
  part: Part,
  apply: (value: ClassWork[Part]) => ClassWork[Part],
): void {
  const work = getCurrentWork()
  if (work) {
    work.change(part, apply)
    if (part === 'decisions') requestPersistentStorage()
  } else {
    changesWithoutAssignment.push(() => changeClassWork(part, apply))
    useGrading.setState((state) => ({ [part]: apply(state[part]) }))
  }
}

export function changeDecisions(apply: (decisions: Decisions) => Decisions): void {
  const { assignmentId } = useGrading.getState()
  if (assignmentId !== undefined) changeClassWork('decisions', (old) => apply(old ?? createDecisions(assignmentId)))
}

/** Resolves when the page shows the latest changes of all tabs. */
export const synchronizeClassWork = async (): Promise<void> => getCurrentWork()?.synchronize()

/** Asks for the password if the single file needs it, and tries the storage again. */
export async function unlockClassWork(): Promise<void> {
  const work = getCurrentWork()
  if (await unlockAssignments(undefined, work?.missingLock)) await work?.synchronize()
}

export async function deleteClassWork(): Promise<void> {
  cancelGradingJob()
  changesWithoutAssignment.length = 0
  useGrading.setState({ ...NO_WORK, note: undefined, graded: undefined })
  await getCurrentWork()?.delete()
}

export const listUngradedHandIns = (
  { handInsByStudent }: HandInSelection,
  grades: GradesByFingerprint,
): SelectedHandIn[] => [...handInsByStudent.values()].flat().filter(({ fingerprint }) => !grades.has(fingerprint))

const NO_GRADES: GradesByFingerprint = new Map()

export const getGradesOfVersion = (
  { graded }: GradingState,
  version: LectureDocument | undefined,
): GradesByFingerprint => (graded && graded.version === version ? graded.grades : NO_GRADES)
