import { strToU8, zipSync } from 'fflate'
import { formatFeedback } from '../../../assignments/feedback.ts'
import { formatGradebookCsv } from '../../../assignments/gradebookCsv.ts'
import type { ClassGrades, StudentGrade } from '../../../assignments/grades.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import { formatFileName } from '../../routing/downloadScenario.ts'
import { claimUniqueName } from './fileNames.ts'

/** The ID is untrusted, so only its letters and digits remain. The prefix avoids names that Windows reserves. */
const formatFeedbackFileName = ({ id }: StudentGrade) => formatFileName(`feedback ${id}`, 'txt')

export function downloadGradebook(assignment: LectureDocument, grades: ClassGrades): void {
  downloadFile(formatFileName(`grades ${assignment.title}`, 'csv'), 'text/csv', formatGradebookCsv(assignment, grades))
}

export function downloadFeedback(assignment: LectureDocument, student: StudentGrade): void {
  downloadFile(formatFeedbackFileName(student), 'text/plain', formatFeedback(assignment, student))
}

export function downloadFeedbackOfClass(assignment: LectureDocument, students: readonly StudentGrade[]): void {
  const names = new Set<string>()
  const files = students.map((student) => [
    claimUniqueName(formatFeedbackFileName(student), names),
    strToU8(formatFeedback(assignment, student)),
  ])
  // Compressing thousands of texts would block the page.
  const zip = zipSync(Object.fromEntries(files), { level: 0 })
  downloadFile(formatFileName(`feedback ${assignment.title}`, 'zip'), 'application/zip', zip as Uint8Array<ArrayBuffer>)
}
