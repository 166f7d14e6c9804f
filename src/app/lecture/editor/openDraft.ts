import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { LectureWithOptionalIds } from '../../../engine/lecture/lectureIds.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { findById } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { findTopicOfChapter } from '../../../labs/topics.ts'
import { readTextFile } from '../../../store/loading/readTextFile.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showLoadErrorNotice, useNotices } from '../../../store/notices.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import { BUILT_IN_ASSIGNMENTS } from '../../assignments/teacher/builtInAssignments.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { PREPARED_LECTURES } from '../lectureTitles.ts'
import { loadBuiltInLecture, parseLectureFileText, showLectureWarnings } from '../loadLecture.ts'
import { formatTitleOrUntitled, lectureDraftStore, listLectureDrafts } from './draftList.ts'
import { showDraftNotice } from './draftNotice.ts'
import { deleteStoredDraft, findLastOpenDraft, readStoredDraft } from './draftStorage.ts'
import { showDraft, startDraft, useLectureEditor } from './editorStore.ts'
import { createLectureDraft, createRandomLectureId, EMPTY_LECTURE, type LectureDraft } from './model/lectureDraft.ts'
import { restoreOverlongFields } from './model/longTexts.ts'

/** The size limit of a lecture is in characters, and one character takes up to 3 bytes in UTF-8. */
const MAX_FILE_BYTES = 3 * LECTURE_LIMITS.characters

/** Loads a stored draft into the editor. If the draft is invalid, it stays in the storage and the result is false. */
async function loadStoredDraft(id: string): Promise<boolean> {
  const stored = readStoredDraft(id)
  if (stored === undefined) {
    showErrorNotice('Could not open the draft', ['The draft was deleted or damaged.'])
    return false
  }
  const read = await parseLectureFileText(stored.fileText)
  if (read.ok) {
    const draft = createLectureDraft(restoreOverlongFields(read.lecture, stored.longTexts), stored.originalClaims)
    showDraft(id, draft, !lectureDraftStore.isUnsaved(id))
  } else {
    const run = () => downloadFile('draft.json', 'application/json', stored.fileText)
    const action = { label: 'Save the draft as a file', run }
    showErrorNotice('Could not open the draft', formatErrorLines(read.errors), { action })
  }
  return read.ok
}

let stopWatchingOtherTabs: (() => void) | undefined

/** Makes sure that the editor has a draft: the last one that was open, or else an empty lecture. */
export async function ensureOpenDraft(): Promise<void> {
  stopWatchingOtherTabs?.()
  stopWatchingOtherTabs = lectureDraftStore.watchOtherTabs((id) => {
    if (id === useLectureEditor.getState().draftId) void loadStoredDraft(id)
  })
  if (useLectureEditor.getState().draft !== undefined) return
  const id = findLastOpenDraft()
  if (id === undefined || !(await loadStoredDraft(id))) startDraft(createDraftOfNewLecture(EMPTY_LECTURE))
}

/** Two lectures that start from the same template must not share the progress or the hand-ins of their students. */
const createDraftOfNewLecture = (template: LectureWithOptionalIds) =>
  createLectureDraft({
    ...template,
    formulas: true,
    id: createRandomLectureId(template.assignment ? 'assignment' : 'lecture'),
  })

/** Returns a stored draft as a lecture. If the draft is invalid, reports the reason and returns undefined. */
export async function readLectureOfDraft(id: string): Promise<LectureDocument | undefined> {
  const read = await parseLectureFileText(readStoredDraft(id)?.fileText ?? '')
  if (read.ok) return read.lecture
  showErrorNotice('Could not open the draft', formatErrorLines(read.errors))
  return undefined
}

export async function reopenDraftInEditor(id: string): Promise<void> {
  if (useLectureEditor.getState().draftId === id || (await loadStoredDraft(id))) navigateToPath('/editor')
}

export function editNewDraft(draft: LectureDraft): void {
  startDraft(draft)
  navigateToPath('/editor')
}

/** Starts a different assignment with the same items. */
export const editCopyOfAssignment = (assignment: LectureDocument): void =>
  editNewDraft(createDraftOfNewLecture({ ...assignment, title: `Copy of ${assignment.title}` }))

/** Opens a copy of a lecture as a new draft. If the user has changed an earlier copy, offers to continue that draft. */
export function editLecture(lecture: LectureWithOptionalIds): void {
  if (lecture.assignment?.student_copy) {
    const lines = ['It has no answers. Open the teacher’s file of this assignment instead.']
    return void showErrorNotice('The students’ copy cannot be edited', lines, NOTICE_UNTIL_PAGE_CHANGES)
  }
  const earlier = listLectureDrafts().find(
    ({ isEdited, title, originalTitle = title }) => isEdited && originalTitle === lecture.title,
  )
  const isTemplate =
    lecture === EMPTY_LECTURE ||
    (findById([...PREPARED_LECTURES, ...BUILT_IN_ASSIGNMENTS], lecture.id) ?? findTopicOfChapter(lecture.id ?? '')) !==
      undefined
  editNewDraft(isTemplate ? createDraftOfNewLecture(lecture) : createLectureDraft(lecture))
  if (earlier === undefined || lecture === EMPTY_LECTURE) return
  const copyId = useLectureEditor.getState().draftId
  const continueEarlierDraft = async () => {
    // The new copy has no edits, so it is safe to delete. An edit would have dismissed the notice whose button calls
    // this function.
    if (await loadStoredDraft(earlier.id)) deleteStoredDraft(copyId)
  }
  showDraftNotice(
    'This is a new copy of the lecture',
    [`Your earlier changes are in the draft “${formatTitleOrUntitled(earlier)}”.`],
    {
      label: 'Continue that draft',
      run: () => void continueEarlierDraft().catch(() => showLoadErrorNotice('the draft')),
    },
  )
}

export const editEmptyLecture = (): void => editLecture(EMPTY_LECTURE)

export function editBuiltInLecture(id: string): void {
  loadBuiltInLecture(id).then(editLecture, () => showLoadErrorNotice('the lecture'))
}

/** Opens a lecture file as a new draft. An invalid file changes nothing. */
export async function editLectureFile(file: File): Promise<void> {
  useNotices.getState().clearPageNotices()
  const refuse = (lines: readonly string[]) =>
    showErrorNotice(`Could not open ${file.name}`, lines, NOTICE_UNTIL_PAGE_CHANGES)
  try {
    const read = await parseLectureFileText(await readTextFile(file, MAX_FILE_BYTES))
    if (!read.ok) return void refuse(formatErrorLines(read.errors))
    editLecture(read.lecture)
    showLectureWarnings(read.warnings, (page) => page?.kind === 'editor')
  } catch (error) {
    refuse([thrownErrorMessage(error)])
  }
}
