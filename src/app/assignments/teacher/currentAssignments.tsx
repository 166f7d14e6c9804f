// A teacher has one current version of each assignment: its draft, or else the built-in assignment with that ID. Pages
// keep only the ID.
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findById } from '../../../engine/text/collections.ts'
import { COURSE_TOPICS } from '../../../labs/catalog.ts'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { formatTitleOrUntitled, listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { deleteStoredDraft, storeDraft } from '../../lecture/editor/draftStorage.ts'
import { closeDraftIfOpen } from '../../lecture/editor/editorStore.ts'
import { createLectureDraft, draftToLecture } from '../../lecture/editor/model/lectureDraft.ts'
import { readLectureOfDraft } from '../../lecture/editor/readDraft.ts'
import { loadBuiltInLecture } from '../../lecture/loadLecture.ts'
import { haveSameContent } from './assignmentVersions.ts'
import { BUILT_IN_ASSIGNMENTS } from './builtInAssignments.ts'
import { type AssignmentVersion, ChooseVersionDialog } from './ChooseVersionDialog.tsx'
import { unlockAssignments } from './unlockAssignments.tsx'

export interface CurrentAssignmentEntry {
  readonly id: string
  readonly title: string
  readonly isBuiltIn: boolean
}

const listDraftsOf = (id: string) => listLectureDrafts().filter(({ assignmentId }) => assignmentId === id)

const hasTeacherAssignment = (id: string): boolean => listDraftsOf(id).length > 0

/** Lists the teacher's assignments, most recently changed first, and then the built-in ones. It needs no password. */
export function listCurrentAssignments(): CurrentAssignmentEntry[] {
  const own = listLectureDrafts().flatMap((draft) =>
    draft.assignmentId ? { id: draft.assignmentId, title: formatTitleOrUntitled(draft), isBuiltIn: false } : [],
  )
  const builtIn = BUILT_IN_ASSIGNMENTS.map(({ id, topic }) => ({
    id,
    title: findById(COURSE_TOPICS, topic)?.title ?? id,
    isBuiltIn: true,
  }))
  return [...own, ...builtIn].filter((entry, _, all) => findById(all, entry.id) === entry)
}

/** Resolves to the version to keep, or to undefined if the teacher cancels. Equal versions need no question. */
const chooseVersion = async (...versions: [AssignmentVersion, AssignmentVersion]) =>
  haveSameContent(versions[0].assignment, versions[1].assignment)
    ? versions[0]
    : askInDialog<AssignmentVersion | undefined>((answer) => (
        <ChooseVersionDialog versions={versions} onClose={answer} />
      ))

async function mergeDrafts(id: string): Promise<string | undefined> {
  const [newer, older] = listDraftsOf(id)
  if (newer === undefined || older === undefined) return newer?.id
  const [ofNewer, ofOlder] = [await readLectureOfDraft(newer.id), await readLectureOfDraft(older.id)]
  if (ofNewer === undefined) return undefined
  if (ofOlder === undefined) return newer.id
  const kept = await chooseVersion(
    { name: 'the newer draft', assignment: ofNewer },
    { name: 'the older draft', assignment: ofOlder },
  )
  if (kept === undefined) return undefined
  const dropped = kept.assignment === ofNewer ? older : newer
  closeDraftIfOpen(dropped.id)
  deleteStoredDraft(dropped.id)
  return mergeDrafts(id)
}

const pendingMerges = new Map<string, Promise<string | undefined>>()

/** Returns the ID of an assignment's draft. Version 1.0 could store several, and the teacher then chooses one. */
export function findDraftOfAssignment(id: string): Promise<string | undefined> {
  const merge = pendingMerges.get(id) ?? mergeDrafts(id).finally(() => pendingMerges.delete(id))
  pendingMerges.set(id, merge)
  return merge
}

/**
 * Returns the current version, which is the same object until the assignment changes. Resolves to undefined if the
 * browser has no such assignment, if its draft is damaged (a notice says so), or if the teacher cancels a question.
 */
export async function readCurrentAssignment(id: string): Promise<LectureDocument | undefined> {
  if (!hasTeacherAssignment(id)) return findById(BUILT_IN_ASSIGNMENTS, id) && loadBuiltInLecture(id)
  const draftId = await findDraftOfAssignment(id)
  return draftId === undefined ? undefined : readLectureOfDraft(draftId)
}

/**
 * Makes a teacher's file the current version, after a question if the browser has another version. Resolves to the
 * version that is current afterward, or to undefined if the teacher cancels.
 */
export async function adoptAssignment(file: LectureDocument): Promise<LectureDocument | undefined> {
  const draft = createLectureDraft(file)
  const opened = { name: 'the file’s version', assignment: draftToLecture(draft) }
  const current = await readCurrentAssignment(file.id)
  if (current === undefined && hasTeacherAssignment(file.id)) return undefined
  if (current) {
    const kept = await chooseVersion({ name: 'this browser’s version', assignment: current }, opened)
    if (kept !== opened) return kept?.assignment
  }
  if (!(await unlockAssignments())) return undefined
  const draftId = listDraftsOf(file.id)[0]?.id ?? file.id
  closeDraftIfOpen(draftId)
  storeDraft(draftId, draft, true)
  return readLectureOfDraft(draftId)
}
