import { createStudentCopy } from '../../../assignments/studentCopy.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { loadScenarioOfLectureStop } from '../../lecture/loadScenarioOfLectureStop.ts'
import { openLectureFile } from '../../lecture/routing/lectureRoute.ts'

/** Opens the students' copy of a teacher's assignment. Shows a notice if that fails. */
export async function openAsStudent(assignment: LectureDocument): Promise<void> {
  const errors = await createStudentCopy(assignment, { loadScenario: loadScenarioOfLectureStop })
    .then((copy) => openLectureFile(JSON.stringify(copy), () => true))
    .catch((error: unknown) => [thrownErrorMessage(error)])
  if (errors.length > 0) showErrorNotice('Could not open the students’ copy', errors)
}
