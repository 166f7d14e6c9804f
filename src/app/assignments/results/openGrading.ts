import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { selectAssignment } from './gradingStore.ts'

/** Opens the page that grades hand-ins with the current version of an assignment. Its earlier hand-ins stay. */
export function openGrading({ id }: Pick<LectureDocument, 'id'>): void {
  void selectAssignment(id)
  navigateToPath('/grade')
}
