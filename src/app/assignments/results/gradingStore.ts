import { create } from 'zustand'
import type { ClassGrades } from '../../../assignments/grades.ts'
import type { HandIn } from '../../../assignments/handIn.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { HandInChoice } from './duplicateHandIns.ts'
import type { ReceivedFile, ReceivedFiles } from './receivedFiles.ts'

/** The result of each file. A student with several files appears several times. */
export interface GradedFiles extends ClassGrades {
  readonly handIns: ReadonlyMap<string, HandIn>
}

export interface ChosenAssignment {
  readonly lecture: LectureDocument
  /** The key of a `KnownAssignment`. Absent for a file. */
  readonly key?: string | undefined
  /** A sentence that explains an automatic choice. */
  readonly note?: string | undefined
}

interface GradingState extends ReceivedFiles {
  readonly chosen: ChosenAssignment | undefined
  readonly graded: GradedFiles
  /** By normalized student ID. */
  readonly choices: ReadonlyMap<string, HandInChoice>
}

const NO_GRADES: GradedFiles = { students: [], rejected: [], handIns: new Map() }
const NO_FILES = { files: [], unreadable: [], graded: NO_GRADES, choices: new Map() }

/** Lives only in memory, so students' work is never stored. It survives visits to the app's other pages. */
export const useGrading = create<GradingState>(() => ({ chosen: undefined, ...NO_FILES }))

/** The work in progress. It has its own store, so that a progress report does not render the tables again. */
export const useGradingJob = create<{
  readonly controller?: AbortController
  readonly progress?: { readonly label: string; readonly share?: number; readonly done?: string }
}>(() => ({}))

export function cancelGradingJob(): void {
  useGradingJob.getState().controller?.abort()
}

export function removeAllFiles(): void {
  cancelGradingJob()
  useGrading.setState(({ chosen }) => ({ ...NO_FILES, chosen: chosen && { ...chosen, note: undefined } }))
}

/** Keeps the files, which must then be graded again. */
export function setAssignment(chosen: ChosenAssignment): void {
  useGrading.setState({ chosen, graded: NO_GRADES })
}

export function chooseHandIn(studentId: string, choice: HandInChoice): void {
  useGrading.setState(({ choices }) => ({ choices: new Map(choices).set(studentId, choice) }))
}

export function listUngradedFiles({ files, graded }: GradingState): ReceivedFile[] {
  const names = new Set([...graded.students, ...graded.rejected].map(({ file }) => file))
  return files.filter(({ name }) => !names.has(name))
}
