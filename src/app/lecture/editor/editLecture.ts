import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { startDraft } from './editorStore.ts'
import { createLectureDraft } from './model/lectureDraft.ts'

/** Opens a copy of a lecture in the editor, as a new draft. The user's other drafts are kept. */
export function editLecture(lecture: LectureDocument): void {
  startDraft(createLectureDraft(lecture))
  navigateToPath('/editor')
}
