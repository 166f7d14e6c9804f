import { invalidInputResult, type ParsedInput, quoteUserInput } from '../engine/text/parsedInput.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import { type CsvTableCell, type CsvTableRow, parseCsvTable } from './csvTable.ts'
import { decodeText } from './decodeText.ts'
import { findRosterLayout, type RosterLayout } from './rosterLayouts.ts'
import { isZipFile } from './zipEntries.ts'

export const MAX_ROSTER_BYTES = 10e6
const MAX_ROSTER_ROWS = 20_000
const MAX_ROSTER_COLUMNS = 2000
/** A title, or Excel's line `sep=;`, may precede the header. */
const MAX_ROWS_TO_HEADER = 10
const DELIMITERS = [',', ';', '\t']

export interface RosterStudent {
  /** Such as "Moodle 5101" or "Canvas 3101". */
  readonly key: string
  readonly platformId: string
  /** Without a name, as with anonymous marking, the platform's identifier, such as "Participant 5101". */
  readonly name: string
  /** Undefined if the list has no student ID for this student. */
  readonly id: string | undefined
  /** Everything that the student may have typed as an ID. */
  readonly aliases: readonly string[]
  readonly isLate: boolean
  /** Moodle's status as written, if it is not understood. It may say that the hand-in is late. */
  readonly unknownStatus: string | undefined
  /** Moodle refuses a mark for this student. */
  readonly isLocked: boolean
  /** Canvas adds a student to a course when a teacher tries the student's view. */
  readonly isTestStudent: boolean
  readonly row: CsvTableRow
}

/** A class list: Moodle's grading worksheet, or Canvas's gradebook export. */
export interface Roster {
  readonly platform: RosterLayout['platform']
  readonly students: readonly RosterStudent[]
  /** The columns that can take marks. `max` is the text of the platform's maximum, such as "10,00". */
  readonly columns: readonly { readonly index: number; readonly title: string; readonly max: string }[]
  readonly copiedColumns: RosterLayout['copied']
  readonly text: string
  readonly hasByteOrderMark: boolean
  readonly delimiter: string
  readonly header: CsvTableRow
  /** All rows below the header. */
  readonly rows: readonly CsvTableRow[]
}

const PLATFORM_ID_FORMATS = {
  Moodle: { pattern: /^[^\d]*\p{L}[^\d]*(\d+)$/u, example: 'an identifier such as “Participant 5101”' },
  Canvas: { pattern: /^(\d+)$/, example: 'a Canvas ID such as 3101' },
} as const

const LATE_STATUS = /\blate\b|zu spät|verspätet|en retard|\btarde\b|in ritardo/i
/** Matches the parts of a status that say nothing about lateness. Moodle joins the parts with " - ". */
const ORDINARY_STATUS =
  /^(?:|submitted(?: for grading)?|no submission|graded|released|zur bewertung abgegeben|keine abgabe|bewertet)$/i
const NUMBER = /^\d[\d.,]*$/

const readCell = (row: CsvTableRow | undefined, column: number | undefined): string =>
  (column === undefined ? undefined : row?.cells[column]?.value) ?? ''

/** Reads a class list. A row that cannot be understood refuses the file, because its student would seem to be absent. */
export function readRoster(content: Uint8Array | string): ParsedInput<Roster> {
  if (content.length > MAX_ROSTER_BYTES)
    return invalidInputResult(`This file is larger than ${MAX_ROSTER_BYTES / 1e6} MB, the limit for a class list.`)
  if (typeof content !== 'string' && isZipFile(content))
    return invalidInputResult('This file is a workbook or a zip file. Use the CSV file that Moodle or Canvas exports.')
  const text = decodeText(content)
  if (text === undefined) return invalidInputResult('This file is not UTF-8 text. Save it as “CSV UTF-8”.')
  const hasByteOrderMark = typeof content === 'string' ? content !== text : [0xef, 0xfe, 0xff].includes(content[0] ?? 0)
  for (const delimiter of DELIMITERS)
    for (const [position, header] of parseCsvTable(text, delimiter, MAX_ROWS_TO_HEADER).entries()) {
      if (header.cells.length > MAX_ROSTER_COLUMNS || header.hasBrokenQuotes) continue
      const layout = findRosterLayout(header.cells.map(({ value }) => value))
      if (layout === undefined) continue
      const rows = parseCsvTable(text, delimiter, position + MAX_ROSTER_ROWS + 2).slice(position + 1)
      return readRows({ text, hasByteOrderMark, delimiter, header, rows }, layout)
    }
  return invalidInputResult(
    'This file is not a class list. Moodle’s grading worksheet has the columns “Identifier”, “Grade” and “Last modified (grade)”, or their translations. Canvas’s gradebook export has “Student”, “ID” and “Section”.',
  )
}

type RosterTable = Pick<Roster, 'text' | 'hasByteOrderMark' | 'delimiter' | 'header' | 'rows'>

function readRows(table: RosterTable, layout: RosterLayout): ParsedInput<Roster> {
  const { header, rows } = table
  const { platform } = layout
  if (rows.length > MAX_ROSTER_ROWS)
    return invalidInputResult(`This class list exceeds the limit of ${formatWithSeparators(MAX_ROSTER_ROWS)} rows.`)
  const students = new Map<string, RosterStudent>()
  let pointsPossible: CsvTableRow | undefined
  for (const row of rows) {
    const refuse = (problem: string) => invalidInputResult(`Row ${row.number} of the class list ${problem}.`)
    if (row.hasBrokenQuotes) return refuse('has a quotation mark that is not closed or not doubled')
    if (row.cells.length !== header.cells.length)
      return refuse(`has ${row.cells.length} cells, but the header has ${header.cells.length}`)
    const name = layout.names.flatMap((column) => readCell(row, column) || []).join(', ')
    const identifier = readCell(row, layout.platformId)
    // Above the students, Canvas lists each assignment's posting policy, and its maximum under a translated label.
    const hasNoId = [layout.platformId, ...layout.ids].every((column) => readCell(row, column) === '')
    if (platform === 'Canvas' && hasNoId && students.size === 0) {
      if (name === '') continue
      if (pointsPossible === undefined) {
        pointsPossible = row
        continue
      }
    }
    const { pattern, example } = PLATFORM_ID_FORMATS[platform]
    const platformId = pattern.exec(identifier)?.[1]
    if (platformId === undefined) return refuse(`has ${quoteUserInput(identifier)} in place of ${example}`)
    const key = `${platform} ${platformId}`
    const earlier = students.get(key)
    if (earlier) return refuse(`repeats the student of row ${earlier.row.number}`)
    if (layout.max !== undefined && !NUMBER.test(readCell(row, layout.max)))
      return refuse('has no maximum grade. In Moodle, set the assignment’s grade type to “Point”')
    const shownName = name || (platform === 'Moodle' ? identifier : key)
    students.set(key, { key, platformId, name: shownName, row, ...readStudentDetails(row, name, layout) })
  }
  if (students.size === 0) return invalidInputResult('This class list has no students.')
  const columns = layout.grades.flatMap((index) => {
    const max = platform === 'Moodle' ? readCell(rows[0], layout.max) : readCell(pointsPossible, index)
    // Canvas marks its totals as “(read only)”.
    return max.startsWith('(') ? [] : { index, title: (header.cells[index] as CsvTableCell).value, max }
  })
  return {
    ok: true,
    value: { ...table, platform, students: [...students.values()], columns, copiedColumns: layout.copied },
  }
}

function readStudentDetails(row: CsvTableRow, name: string, layout: RosterLayout) {
  const readCells = (columns: readonly number[]) => columns.flatMap((column) => readCell(row, column) || [])
  const values = readCells([...layout.ids, ...layout.aliases])
  const status = readCell(row, layout.status)
  const isLate = LATE_STATUS.test(status.normalize('NFKC'))
  const isUnderstood = isLate || status.split(' - ').every((part) => ORDINARY_STATUS.test(part))
  return {
    id: readCells(layout.ids)[0],
    aliases: [...new Set(values.flatMap((value) => [value, value.split('@')[0] || value]))],
    isLate,
    unknownStatus: isUnderstood ? undefined : status,
    isLocked: /^(?:no|nein)$/i.test(readCell(row, layout.isChangeable)),
    isTestStudent: layout.platform === 'Canvas' && /^(?:student, test|test student)$/i.test(name),
  }
}
