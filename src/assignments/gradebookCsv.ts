import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { findById } from '../engine/text/collections.ts'
import type { ClassGrades } from './grades.ts'
import { listAssignmentItems } from './items.ts'

/** Without it, Excel reads the file in a legacy code page. */
const BYTE_ORDER_MARK = '\uFEFF'
const FORMULA_START = /^\s*[=+\-@＝＋－＠]|^[\t\r]/
/** Excel keeps a plain integer of up to 11 digits, but rewrites 007, longer numbers, 1E5 and 3-12. */
const REWRITTEN_BY_EXCEL = /^(?![1-9]\d{0,10}$)\d[\d.:/eE-]*$/

function formatTextCell(text: string): string {
  const cell = FORMULA_START.test(text) ? `'${text}` : REWRITTEN_BY_EXCEL.test(text) ? `="${text}"` : text
  return /[",;\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
}

/** Returns a table with one row for each student and one column for each item. */
export function formatGradebookCsv(assignment: LectureDocument, { students }: ClassGrades): string {
  const columns = listAssignmentItems(assignment)
  const rows = students.map(({ id, score, max, items }) => [
    formatTextCell(id),
    score,
    max,
    ...columns.map((item) => findById(items, item.id)?.score),
  ])
  const header = [
    'Student ID',
    'Score',
    'Max',
    ...columns.map(({ stop }, i) => formatTextCell(`Item ${i + 1}: ${stop.title}`)),
  ]
  return BYTE_ORDER_MARK + [header, ...rows].map((cells) => `${cells.join(',')}\r\n`).join('')
}
