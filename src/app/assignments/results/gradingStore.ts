import { create } from 'zustand'
import type { GradesByFingerprint } from '../../../assignments/markClass.ts'
import type { ReceivedFile } from '../../../assignments/receiveFiles.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { HandInChoice } from './studentResults.ts'

interface GradingState {
  readonly assignmentId: string | undefined
  /** A sentence that explains an automatic choice of the assignment. */
  readonly note: string | undefined
  /** Every file that was added, in the order of arrival. `selectHandIns` decides which of them count. */
  readonly files: readonly ReceivedFile[]
  /** `version` only tells whether the grades are outdated. Read them with `getGradesOfVersion`. */
  readonly graded: { readonly version: LectureDocument; readonly grades: GradesByFingerprint } | undefined
  /** By normalized student ID. */
  readonly choices: ReadonlyMap<string, HandInChoice>
}

const NO_FILES = { files: [], choices: new Map(), note: undefined, graded: undefined }

/** Lives only in memory, so students' work is never stored. It survives visits to the app's other pages. */
export const useGrading = create<GradingState>(() => ({ assignmentId: undefined, ...NO_FILES }))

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

export function removeAllFiles(): void {
  cancelGradingJob()
  useGrading.setState(NO_FILES)
}

export function selectAssignment(assignmentId: string, note?: string): void {
  useGrading.setState({ assignmentId, note })
}

const NO_GRADES: GradesByFingerprint = new Map()

export const getGradesOfVersion = (
  { graded }: GradingState,
  version: LectureDocument | undefined,
): GradesByFingerprint => (graded && graded.version === version ? graded.grades : NO_GRADES)

export function chooseHandIn(studentId: string, choice: HandInChoice): void {
  useGrading.setState(({ choices }) => ({ choices: new Map(choices).set(studentId, choice) }))
}
