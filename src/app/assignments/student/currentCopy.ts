import { isStudentCopy, type LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findById } from '../../../engine/text/collections.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { loadLectureOfFile } from '../../lecture/lectureOfFile.ts'
import { USER_LECTURE_ID, useLecture } from '../../lecture/lectureStore.ts'
import { loadLectureByName } from '../../lecture/routing/loadLectureByName.ts'
import type { LinkOpeningError } from '../../routing/linkTarget.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { BUILT_IN_ASSIGNMENTS } from '../teacher/builtInAssignments.ts'
import { CURRENT_COPY_PATH_PREFIX } from './startedAssignments.ts'
import { findCopyToMove, getVersionOfCopy, isCopyOutdated, readStoredCopy, storeCopy } from './storedCopies.ts'

/** A students' copy, with the URL path of its overview (without the first slash). */
export interface LocatedCopy {
  readonly id: string
  readonly lecture: LectureDocument
}

export const isBuiltInAssignment = (assignmentId: string): boolean =>
  findById(BUILT_IN_ASSIGNMENTS, assignmentId) !== undefined

/** Makes an opened copy the current version, unless this browser has a later version. */
export function adoptCopy(copy: LectureDocument): void {
  if (!isCopyOutdated(copy)) storeCopy(copy)
}

const asCopyOf = (assignmentId: string, loaded: LectureDocument | LinkOpeningError | undefined) =>
  loaded && !('lines' in loaded) && isStudentCopy(loaded) && loaded.id === assignmentId ? loaded : undefined

/**
 * Loads the one version of an assignment that every student page shows. Returns undefined if this browser has none.
 *
 * @param opened a copy that is already loaded. It is returned itself if it is the current version.
 */
export async function loadCurrentCopy(
  assignmentId: string,
  opened = useLecture.getState().lecture,
): Promise<LocatedCopy | undefined> {
  const ofFile = asCopyOf(assignmentId, await loadLectureOfFile())
  if (isBuiltInAssignment(assignmentId) && readStoredCopy(assignmentId) === undefined) {
    const open = useLecture.getState()
    if (open.id === assignmentId && open.lecture) return { id: assignmentId, lecture: open.lecture }
    const lecture = asCopyOf(assignmentId, await loadLectureByName(assignmentId))
    return lecture && { id: assignmentId, lecture }
  }
  if (readStoredCopy(assignmentId) === undefined) {
    const first = ofFile ?? (await loadCopyToMove(assignmentId))
    if (first) adoptCopy(first)
  }
  const stored = readStoredCopy(assignmentId)
  if (stored === undefined) return undefined
  const link = `${USER_LECTURE_ID}/~${stored.data}`
  const lecture =
    [ofFile, asCopyOf(assignmentId, opened)].find((copy) => copy && getVersionOfCopy(copy) === stored.version) ??
    asCopyOf(assignmentId, await loadLectureByName(link))
  // The address bar holds the current version if it can, so that the address also works on another computer.
  const id = ofFile ? FILE_LECTURE_NAME : link.length < MAX_LINK_LENGTH ? link : CURRENT_COPY_PATH_PREFIX + assignmentId
  return lecture && { id, lecture }
}

async function loadCopyToMove(assignmentId: string): Promise<LectureDocument | undefined> {
  const path = findCopyToMove(assignmentId)?.path
  return path === undefined ? undefined : asCopyOf(assignmentId, await loadLectureByName(path))
}
