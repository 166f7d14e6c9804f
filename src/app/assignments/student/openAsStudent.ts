import { createStudentCopy } from '../../../assignments/studentCopy.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { parseLectureFileText } from '../../lecture/loadLecture.ts'
import { loadScenarioOfLectureStop } from '../../lecture/loadScenarioOfLectureStop.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { CURRENT_COPY_PATH_PREFIX } from './startedAssignments.ts'
import { storeCopy } from './storedCopies.ts'

/** Opens the students' copy of a teacher's assignment. Shows a notice if that fails. */
export async function openAsStudent(assignment: LectureDocument): Promise<void> {
  const showErrors = (errors: readonly string[]) => void showErrorNotice('Could not open the students’ copy', errors)
  try {
    const copy = await createStudentCopy(assignment, { loadScenario: loadScenarioOfLectureStop })
    const read = await parseLectureFileText(JSON.stringify(copy))
    if (!read.ok) return showErrors(formatErrorLines(read.errors))
    // The teacher wants to see this version, even if the browser has a later one.
    storeCopy(read.lecture)
    navigateToPath(`/${CURRENT_COPY_PATH_PREFIX}${assignment.id}`)
  } catch (error) {
    showErrors([thrownErrorMessage(error)])
  }
}
