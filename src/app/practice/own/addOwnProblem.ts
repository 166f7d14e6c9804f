import type { LectureStopWithOptionalId } from '../../../engine/lecture/lectureIds.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../../store/notices.ts'
import { createAssignmentDraft } from '../../assignments/teacher/assignmentDraft.ts'
import { formatTitleOrUntitled } from '../../lecture/editor/draftList.ts'
import { addStopAfterSelection } from '../../lecture/editor/editorActions.ts'
import { startDraft, useLectureEditor } from '../../lecture/editor/editorStore.ts'
import { createLectureDraft, createRandomLectureId, EMPTY_LECTURE } from '../../lecture/editor/model/lectureDraft.ts'
import { editNewAssignment, ensureOpenDraft } from '../../lecture/editor/openDraft.ts'
import { navigateToPath } from '../../routing/openPath.ts'

const openEditor = () => navigateToPath('/editor')

/** Stays on the page, so that the teacher can go on to the next problem. */
export async function addProblemToOpenDraft(stop: LectureStopWithOptionalId): Promise<void> {
  await ensureOpenDraft()
  const { draft } = useLectureEditor.getState()
  if (draft === undefined || !addStopAfterSelection(stop)) return
  showInfoNotice(`Added this problem to “${formatTitleOrUntitled(draft)}”`, [], {
    ...NOTICE_UNTIL_PAGE_CHANGES,
    action: { label: 'Open the editor', run: openEditor },
  })
}

export const startAssignmentWithProblem = (stop: LectureStopWithOptionalId, topic: string): Promise<void> =>
  editNewAssignment(createAssignmentDraft(`Homework: ${topic}`, [{ title: topic, stops: [stop] }]))

export function startLectureWithProblem(stop: LectureStopWithOptionalId, topic: string): void {
  const sections = [{ title: topic, stops: [stop] }]
  startDraft(createLectureDraft({ ...EMPTY_LECTURE, id: createRandomLectureId('lecture'), sections }), true)
  openEditor()
}
