import { formatCsv } from '../engine/text/csv.ts'
import type { CsvTableCell, CsvTableRow } from '../loading/csvTable.ts'
import type { Roster } from '../loading/readRoster.ts'
import { CANVAS_ASSIGNMENT_NUMBER } from '../loading/rosterLayouts.ts'
import type { MarkedStudent } from './markStudent.ts'

const normalizeTitle = (title: string) => title.normalize('NFKC').trim().toLowerCase()

/** Lists the columns that can take the marks and have this title, with or without Canvas's assignment number. */
export const findRosterColumns = ({ platform, columns }: Roster, title: string): Roster['columns'] =>
  columns.filter(
    (one) =>
      platform === 'Moodle' ||
      [one.title, one.title.normalize('NFKC').replace(CANVAS_ASSIGNMENT_NUMBER, '')]
        .map(normalizeTitle)
        .includes(normalizeTitle(title)),
  )

/** Both platforms write a maximum with two decimals, in the teacher's language. */
const DECIMAL_COMMA = /,\d{1,2}$/

const parseMaximum = (text: string) =>
  Number(DECIMAL_COMMA.test(text) ? text.replaceAll('.', '').replace(',', '.') : text.replaceAll(',', ''))

/** Writes the scores into the class list, and keeps every other character of it. */
export function fillInRoster(
  roster: Roster,
  students: readonly MarkedStudent[],
  { title, max, column = title }: { title: string; max: number; column: string | undefined },
): { text: string; warnings: string[] } {
  const { text, delimiter, platform } = roster
  const matches = findRosterColumns(roster, column)
  const target = matches.length === 1 ? matches[0] : undefined
  const hasDecimalComma = roster.columns.some((one) => DECIMAL_COMMA.test(one.max))
  const formatPoints = (points: number) => {
    const number = hasDecimalComma ? String(points).replace('.', ',') : String(points)
    return number.includes(delimiter) ? `"${number}"` : number
  }
  const values = new Map<CsvTableRow | undefined, string>(
    students.map(({ listed, score }) => [listed?.row, formatPoints(score)]),
  )
  const warnings: string[] = []
  if (target === undefined) {
    values.set(roster.header, formatCsv([[column]]).trimEnd()).set(roster.pointsPossible, formatPoints(max))
    const count = matches.length === 0 ? 'no column' : 'several columns'
    warnings.push(
      `The class list has ${count} “${column}”, so the marks are in a new column. Canvas will offer to create an assignment for it.`,
    )
  } else if (target.max !== '') {
    const listedMax = parseMaximum(target.max)
    if (listedMax !== max)
      warnings.push(
        `The assignment has ${max} points, but the maximum in ${platform} is ${target.max}. The marks are not scaled.`,
      )
    if (platform === 'Moodle')
      for (const { id, score } of students.filter((one) => one.score > listedMax))
        warnings.push(`Moodle will not accept the mark ${score} for ${id}, because it exceeds the maximum.`)
  }
  let filled = roster.hasByteOrderMark ? '\uFEFF' : ''
  let position = 0
  for (const row of [roster.header, ...roster.rows]) {
    const value = values.get(row)
    const { start, end } = row.cells.at(target?.index ?? -1) as CsvTableCell
    if (target && value === undefined) continue
    filled += target ? text.slice(position, start) + value : text.slice(position, end) + delimiter + (value ?? '')
    position = end
  }
  return { text: filled + text.slice(position), warnings }
}
