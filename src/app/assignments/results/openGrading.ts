import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { useGrading } from './gradingStore.ts'

/** Opens the page that grades hand-ins. Without an assignment, the page keeps its earlier results or asks for one. */
export function openGrading(assignment?: LectureDocument): void {
  if (assignment) useGrading.setState({ assignment })
  navigateToPath('/grade')
}
