import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { cancelGradingJob, removeAllFiles, setAssignment, useGrading } from './gradingStore.ts'

/** Opens the page that grades hand-ins. Without an assignment, the page keeps its earlier results or asks for one. */
export function openGrading(assignment?: LectureDocument): void {
  const before = useGrading.getState().chosen?.lecture
  if (assignment && JSON.stringify(assignment) !== JSON.stringify(before)) {
    cancelGradingJob()
    if (before && before.id !== assignment.id) removeAllFiles()
    setAssignment({ lecture: assignment })
  }
  navigateToPath('/grade')
}
