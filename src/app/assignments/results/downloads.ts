import { strToU8, zipSync } from 'fflate'
import { formatFeedback } from '../../../assignments/feedback.ts'
import { formatGradebookCsv } from '../../../assignments/gradebookCsv.ts'
import type { ClassGrades, StudentGrade } from '../../../assignments/grades.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { showInfoNotice, showLoadErrorNotice } from '../../../store/notices.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import { announceDraftChange } from '../../lecture/editor/draftList.ts'
import { formatFileName } from '../../routing/downloadScenario.ts'
import { readCurrentAssignment } from '../teacher/currentAssignments.tsx'
import { claimUniqueName } from './fileNames.ts'

/** The ID is untrusted, so only its letters and digits remain. The prefix avoids names that Windows reserves. */
const formatFeedbackFileName = ({ id }: StudentGrade) => formatFileName(`feedback ${id}`, 'txt')

/** The page learns of a change in another tab with a delay, and a download must never hold outdated scores. */
function downloadIfCurrent(assignment: LectureDocument, ...file: Parameters<typeof downloadFile>): void {
  readCurrentAssignment(assignment.id).then(
    (current) => {
      if (current === assignment) return downloadFile(...file)
      announceDraftChange()
      showInfoNotice('The assignment has just changed', ['Download the file when the new scores are shown.'])
    },
    () => showLoadErrorNotice('the assignment'),
  )
}

export function downloadGradebook(assignment: LectureDocument, grades: ClassGrades): void {
  downloadIfCurrent(
    assignment,
    formatFileName(`grades ${assignment.title}`, 'csv'),
    'text/csv',
    formatGradebookCsv(assignment, grades),
  )
}

export function downloadFeedback(assignment: LectureDocument, student: StudentGrade): void {
  downloadIfCurrent(assignment, formatFeedbackFileName(student), 'text/plain', formatFeedback(assignment, student))
}

export function downloadFeedbackOfClass(assignment: LectureDocument, students: readonly StudentGrade[]): void {
  const names = new Set<string>()
  const files = students.map((student) => [
    claimUniqueName(formatFeedbackFileName(student), names),
    strToU8(formatFeedback(assignment, student)),
  ])
  // Compressing thousands of texts would block the page.
  const zip = zipSync(Object.fromEntries(files), { level: 0 })
  downloadIfCurrent(
    assignment,
    formatFileName(`feedback ${assignment.title}`, 'zip'),
    'application/zip',
    zip as Uint8Array<ArrayBuffer>,
  )
}
