import { serializeDecisions } from '../../../assignments/decisions.ts'
import { formatFeedback } from '../../../assignments/feedback.ts'
import { createFeedbackZip, listFeedbackInstructions } from '../../../assignments/feedbackZip.ts'
import { formatGradebookCsv } from '../../../assignments/gradebookCsv.ts'
import type { StudentGrade } from '../../../assignments/grades.ts'
import type { ClassMarks } from '../../../assignments/markClass.ts'
import type { PlatformGradebook } from '../../../assignments/platformGradebook.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { Decisions } from '../../../loading/readDecisions.ts'
import { showInfoNotice, showLoadErrorNotice } from '../../../store/notices.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import { announceDraftChange } from '../../lecture/editor/draftList.ts'
import { formatFileName } from '../../routing/downloadScenario.ts'
import { readCurrentAssignment } from '../teacher/currentAssignments.tsx'
import { recordDecisionsFile } from './decisionsFile.ts'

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

export function downloadPlatformGradebook(assignment: LectureDocument, { platform, text }: PlatformGradebook): void {
  downloadIfCurrent(assignment, formatFileName(`${platform ?? 'scores'} ${assignment.title}`, 'csv'), 'text/csv', text)
}

export function downloadScoresByItem(assignment: LectureDocument, marks: ClassMarks): void {
  const name = formatFileName(`grades ${assignment.title}`, 'csv')
  downloadIfCurrent(assignment, name, 'text/csv', formatGradebookCsv(assignment, marks))
}

export function downloadFeedback(assignment: LectureDocument, student: StudentGrade): void {
  downloadIfCurrent(assignment, formatFeedbackFileName(student), 'text/plain', formatFeedback(assignment, student))
}

export function downloadFeedbackOfClass(assignment: LectureDocument, marks: ClassMarks): void {
  const name = formatFileName(`feedback ${assignment.title}`, 'zip')
  downloadIfCurrent(assignment, name, 'application/zip', createFeedbackZip(assignment, marks))
  const instructions = listFeedbackInstructions(marks)
  if (instructions.length > 0) showInfoNotice('Before you upload the feedback', instructions)
}

export function downloadDecisions({ title }: Pick<LectureDocument, 'title'>, decisions: Decisions): void {
  downloadFile(formatFileName(`decisions ${title}`, 'json'), 'application/json', serializeDecisions(decisions))
  recordDecisionsFile(decisions)
}
