import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { findById } from '../engine/text/collections.ts'
import type { ClassGrades, ItemGrade, StudentGrade } from './grades.ts'
import { listAssignmentItems } from './items.ts'

/** Removes the marks of a headline, which highlight a `*phrase*` and draw a node `[N3]`. */
const toPlainHeadline = (claim: string) => claim.replace(/\*([^*]+)\*|\[([\w-]+)\]/g, '$1$2')

function nameItems(assignment: LectureDocument, grades: readonly ItemGrade[]) {
  return listAssignmentItems(assignment).flatMap(({ id, kind, stop, keyStep }, i) => {
    const grade = findById(grades, id)
    // The headline of a practice screen does not say what the problem is about.
    const title = kind === 'problem' ? stop.title : toPlainHeadline(keyStep.claim)
    return grade ? { ...grade, name: `${i + 1}. ${title}` } : []
  })
}

/** Returns the plain text that a teacher sends to a student. */
export function formatFeedback(assignment: LectureDocument, student: StudentGrade): string {
  const items = nameItems(assignment, student.items).map(({ name, score, max, answer, reason }) =>
    [name, `Points: ${score} of ${max}`, ...(answer === undefined ? [] : [`Answer: ${answer}`]), reason].join('\n'),
  )
  const head = `${assignment.title}\nStudent ID: ${student.id}\nScore: ${student.score} of ${student.max}`
  return `${[head, ...items, ...(student.notes ?? [])].join('\n\n')}\n`
}

/** Returns Gradescope's `results.json`. Unless the files hold exactly one student's hand-in, it explains a score of 0. */
export function formatGradescopeResults(assignment: LectureDocument, { students, rejected }: ClassGrades): string {
  const student = students.length === 1 ? students[0] : undefined
  const tests = nameItems(assignment, student?.items ?? []).map(({ name, score, max, reason }) => ({
    name,
    score,
    max_score: max,
    output: reason,
    // The reason names the correct answer, and students can submit again until the deadline.
    visibility: 'after_published',
  }))
  const lines = [
    student
      ? `Student ID: ${student.id}`
      : `Submit exactly one hand-in. The files hold ${students.length} valid hand-ins.`,
    ...(student?.notes ?? []),
    ...rejected.map(({ file, reason }) => `${file}: ${reason}`),
  ]
  return `${JSON.stringify({ score: student?.score ?? 0, output: lines.join('\n'), tests }, null, 2)}\n`
}
