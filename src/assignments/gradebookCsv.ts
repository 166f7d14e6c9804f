import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { findById } from '../engine/text/collections.ts'
import { formatSpreadsheetCsv } from '../engine/text/csv.ts'
import type { ClassGrades } from './grades.ts'
import { listAssignmentItems } from './items.ts'
import { formatUndecidedItems } from './undecided.ts'

/**
 * Returns a table with one row for each student and one column for each item. If an answer is undecided, a further column
 * names its item, so that the scores stay numbers. Another one explains a total that is not the sum of the items.
 */
export function formatGradebookCsv(assignment: LectureDocument, { students }: Pick<ClassGrades, 'students'>): string {
  const columns = listAssignmentItems(assignment)
  const undecided = students.map(formatUndecidedItems)
  const hasUndecided = undecided.some(Boolean)
  const hasAdjustment = students.some(({ adjustment }) => adjustment)
  const rows = students.map(({ id, score, max, items, adjustment }, row) => [
    { identifier: id },
    score,
    max,
    ...columns.map((item) => findById(items, item.id)?.score),
    ...(hasUndecided ? [undecided[row]] : []),
    ...(hasAdjustment ? [adjustment?.points] : []),
  ])
  const header = [
    'Student ID',
    'Score',
    'Max',
    ...columns.map(({ stop }, i) => `Item ${i + 1}: ${stop.title}`),
    ...(hasUndecided ? ['Undecided'] : []),
    ...(hasAdjustment ? ['Adjustment'] : []),
  ]
  return formatSpreadsheetCsv([header, ...rows])
}
