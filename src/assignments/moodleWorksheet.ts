import type { CsvTableCell } from '../loading/csvTable.ts'
import type { Roster } from '../loading/readRoster.ts'
import type { MarkedStudent } from './markStudent.ts'
import { checkMaximum, DECIMAL_COMMA, listReplacedMarks, parseListedNumber } from './rosterMarks.ts'

/** Writes the scores into Moodle's grading worksheet, and keeps every other character of it. */
export function fillInMoodleWorksheet(
  roster: Roster,
  students: readonly MarkedStudent[],
  max: number,
): { text: string; warnings: string[] } {
  const { text, delimiter } = roster
  const column = roster.columns[0] as Roster['columns'][number]
  const formatPoints = (points: number) => {
    const number = DECIMAL_COMMA.test(column.max) ? String(points).replace('.', ',') : String(points)
    return number.includes(delimiter) ? `"${number}"` : number
  }
  const values = new Map(students.map(({ listed, score }) => [listed?.row, formatPoints(score)]))
  let filled = roster.hasByteOrderMark ? '\uFEFF' : ''
  let position = 0
  for (const row of roster.rows) {
    const value = values.get(row)
    if (value === undefined) continue
    const { start, end } = row.cells[column.index] as CsvTableCell
    filled += text.slice(position, start) + value
    position = end
  }
  const refusals = students.flatMap(({ id, score, listed }) => {
    const refusal = `Moodle will not accept the mark ${score} for ${id}, because`
    if (listed?.isLocked) return `${refusal} the worksheet says that this grade cannot be changed.`
    return score > parseListedNumber(column.max) ? `${refusal} it exceeds the maximum.` : []
  })
  return {
    text: filled + text.slice(position),
    warnings: [...checkMaximum('Moodle', column, max), ...refusals, ...listReplacedMarks(students, column)],
  }
}
