import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { findById } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import { unlockAssignments, unlockToPresent } from '../../assignments/teacher/unlockAssignments.tsx'
import { parseLectureFileText } from '../loadLecture.ts'
import { listLectureDrafts } from './draftList.ts'
import { findLockOfDraft, isDraftLocked } from './draftPrivacy.ts'
import { readStoredDraft } from './draftStorage.ts'
import { restoreOverlongFields } from './model/longTexts.ts'

/** By draft ID. An unchanged draft gives the same object, so that its pages need not compute anything again. */
const lastRead = new Map<string, { readonly source: string; readonly lecture: LectureDocument }>()

/** Resolves to false if the draft needs a password, and the user cancels. An assignment needs one for every change. */
export const unlockDraft = async (id: string): Promise<boolean> =>
  (findById(listLectureDrafts(), id)?.assignmentId === undefined && !isDraftLocked(id)) || unlockAssignments(id)

/** Like `readLectureOfDraft`, but without the password, it returns what the draft's students get. */
export async function readDraftToPresent(id: string): Promise<LectureDocument | undefined> {
  const lock = findLockOfDraft(id)
  if (lock === undefined || (await unlockToPresent(lock))) return readLectureOfDraft(id)
  const { readStudentParts } = await import('../storedStudentParts.ts')
  return readStudentParts(id).catch(
    (error) => void showErrorNotice('Could not present the draft without the password', [thrownErrorMessage(error)]),
  )
}

/**
 * Returns a stored draft with its whole texts, even those that are too long for a file. Resolves to undefined if the
 * user cancels the password, or after reporting why the draft is invalid. Such a draft stays in the storage.
 */
export async function readLectureOfDraft(id: string): Promise<LectureDocument | undefined> {
  if (!(await unlockDraft(id))) return undefined
  const stored = readStoredDraft(id)
  if (stored === undefined)
    return void showErrorNotice('Could not open the draft', ['The draft was deleted or damaged.'])
  const source = stored.fileText + JSON.stringify(stored.longTexts)
  if (lastRead.get(id)?.source !== source) {
    const read = await parseLectureFileText(stored.fileText)
    if (!read.ok) {
      const run = () => downloadFile('draft.json', 'application/json', stored.fileText)
      const action = { label: 'Save the draft as a file', run }
      return void showErrorNotice('Could not open the draft', formatErrorLines(read.errors), { action })
    }
    // Another read of the same draft may have finished in the meantime.
    if (lastRead.get(id)?.source !== source)
      lastRead.set(id, { source, lecture: restoreOverlongFields(read.lecture, stored.longTexts) })
  }
  return lastRead.get(id)?.lecture
}
