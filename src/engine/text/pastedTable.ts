import { createArray, maxOverItems, withoutItem } from './collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from './parsedInput.ts'
import { MAX_PASTED_CHARACTERS, removeListMarkers, splitPastedList } from './pastedList.ts'
import { normalizePastedText, parsePastedNumber } from './pastedNumber.ts'

export interface PastedTableColumn {
  readonly title: string
  /** Matches the titles that a pasted header may have for this column. */
  readonly header: RegExp
}

/** Rows with one item for each column. An item is undefined if the pasted text has no cell for it. */
type PastedRows = (string | undefined)[][]

const NUMBER = /(?<![\p{L}\d])\d+/gu
const DECIMAL_COMMA = /^\d+,\d+/
/**
 * Matches the unit in a column title, as in "Memory (GB)". Any word in brackets counts as a unit, so that an unknown
 * unit causes an error message instead of being ignored.
 */
const HEADER_UNIT = /(?<![a-z])(?:[kmgt]i?b|[kmgt]i|[a-z]*bytes|milli[a-z]*)(?![a-z])|%|(?<=[([])[a-z]+(?=[)\]])/i
/**
 * Matches a line that has commas but is not CSV, because brackets or spaces separate its cells, as in "A (1,4)" and "A
 * 1,5 4".
 */
const NOT_CSV = /[<⟨〈{:]|[([] *\d|\d +\d|^(?!(?:user|framework|job) )[^,]* \d/iu
const ANY_UNIT = [[/^\p{L}+$/u, 1]] as const
const isNumeric = (cell: string) => /^[-+.,]?\d/.test(cell)
const filled = (cells: readonly string[]) => withoutItem(cells, '')

/** Splits a line at each delimiter that is outside quotation marks. */
const splitAt = (line: string, delimiter: string): string[] =>
  Array.from(
    line.matchAll(new RegExp(`(?<=^|[${delimiter}])(?: *"([^"]*)" *(?=[${delimiter}]|$)|[^${delimiter}]*)`, 'g')),
    ([cell, quoted]) => (quoted ?? cell).trim(),
  )

/** Returns the lines that have content. Markdown's bold type and its rule below the header are removed. */
export const splitPastedLines = (text: string): string[] =>
  text
    .replace(/\*\*|`/g, '')
    .split(/\r\n?|\n/)
    .filter((line) => !/^[\s|:,;-]*$|^sep=.$/.test(line))

/** A row of a pasted table. */
export interface PastedRow {
  readonly text: string
  /** The cells, if tabs, bars, semicolons or the commas of a CSV file separate them. Otherwise the words. */
  readonly cells: readonly string[]
  readonly isDelimited: boolean
}

/** Splits lines into cells. Columns that are empty in every line are removed, such as the margins of Markdown. */
export function splitLinesIntoCells(lines: readonly string[]): PastedRow[] {
  const isCsv =
    lines.length > 1 && /,\S/.test(lines[0] ?? '') && !/[:([<⟨]|, /.test(lines.join().replace(/"[^"]*"/g, ''))
  const delimiter = ['\t', '|', ';'].find((char) => lines.join().includes(char)) ?? (isCsv ? ',' : undefined)
  const rows = lines.map((line) => (delimiter ? splitAt(line, delimiter) : line.trim().split(/\s+/)))
  const width = maxOverItems(rows, ({ length }) => length, 0)
  const isUsed = createArray(width, (column) => rows.some((cells) => cells[column]))
  return rows.map((cells, i) => ({
    text: lines[i] as string,
    cells: cells.filter((_, column) => isUsed[column]),
    isDelimited: delimiter !== undefined,
  }))
}

/**
 * Splits a table whose rows may differ in length, such as the logs of servers. A semicolon also ends a row, as it does
 * after a paste into a one-line field, unless semicolons separate the cells of every row.
 */
export function splitPastedRows(text: string): PastedRow[] {
  const plain = normalizePastedText(text)
  const lines = splitPastedLines(plain.replace(/; /g, '\n'))
  const hasSemicolonCells = lines.length > 1 && lines.every((line) => /;./.test(line))
  return splitLinesIntoCells(hasSemicolonCells ? lines : splitPastedLines(plain.replace(/; ?/g, '\n')))
}

/** Splits a line of text such as "User A: <1,5 CPUs, 4 GB>". A name keeps its words, and a number keeps its unit. */
function splitWords(line: string): string[] {
  if (line.match(NUMBER) === null) return line.match(/[^\s(]+(?:\s*\([^)]*\))?/g) ?? []
  // If the line separates its numbers with spaces, as in "1,5 4", a comma between digits is part of a number.
  const keepsCommas = /(?<![\p{L}\d])\d+(?: ?\p{L}+)?,?\s+\d|^\s*\d+,\d+\s*$/u.test(line)
  const cells: string[] = []
  for (const word of splitPastedList(line.replace(/(?<=\d),(?=\d)/g, keepsCommas ? '\0' : ',').replace(/[:=]/g, ' '))) {
    const cell = word.replaceAll('\0', ',')
    cells.push(isNumeric(cell) || cells.length === 0 ? cell : `${cells.pop()} ${cell}`)
  }
  return cells
}

function splitCells(lines: readonly string[]): { rows: string[][]; delimiter: string | undefined } {
  const unquoted = lines.map((line) => line.replace(/"[^"]*"/g, '').replace(/; *$/, ''))
  const isCsv = unquoted.every((line) => line.includes(',') && !NOT_CSV.test(line))
  const delimiter = ['\t', '|', ';'].find((char) => unquoted.join().includes(char)) ?? (isCsv ? ',' : undefined)
  return { rows: lines.map((line) => (delimiter ? splitAt(line, delimiter) : splitWords(line))), delimiter }
}

/** Returns the index in `columns` of each title. The first column may have any title, or none. */
function matchHeader(titles: readonly string[], columns: readonly PastedTableColumn[]): ParsedInput<number[]> {
  const indexes: number[] = []
  for (const [i, title] of titles.entries()) {
    const found = columns.findLastIndex(({ header }) => header.test(title))
    const index = found < 0 && i === 0 ? 0 : found
    if (index < 0 || indexes.includes(index))
      return invalidInputResult(`The pasted column ${quoteUserInput(title)} does not fit. ${listColumns(columns)}`)
    indexes.push(index)
  }
  return { ok: true, value: indexes }
}

const listColumns = (columns: readonly PastedTableColumn[]) =>
  `The columns are: ${columns.map(({ title }) => title).join(', ')}.`

function findAmbiguity(rows: readonly string[][], delimiter: string | undefined): string | undefined {
  const total = rows.flat().find((cell) => /^(?:total|sum|capacity|cluster)\b/i.test(cell))
  if (total !== undefined) return `The row ${quoteUserInput(total)} seems to hold totals. Paste the table without it.`
  const cells = rows.flat().filter((cell) => DECIMAL_COMMA.test(cell))
  const grouped = cells.filter((cell) => /^[1-9]\d{0,2},\d{3}(?![\d,.])/.test(cell))
  // The comma in "1,500" could be a decimal comma if other cells have decimal commas. The same is true if semicolons
  // separate the cells, because spreadsheets that use semicolons write decimal commas.
  if (grouped[0] !== undefined && (delimiter === ';' || grouped.length < cells.length))
    return `The comma in ${quoteUserInput(grouped[0])} is ambiguous. Remove it, or use a decimal point.`
  const isLoose = delimiter === undefined || delimiter === ','
  const isRagged = rows.some(({ length }) => length !== rows[0]?.length)
  const isOneColumn = delimiter === ',' && rows.every((cells) => /^\d+,\d+$/.test(cells.join()))
  return isLoose && (isRagged || isOneColumn)
    ? 'The columns of the pasted table are unclear. Give every row the same cells, and use decimal points.'
    : undefined
}

/**
 * Reads a table from a spreadsheet, a CSV file, a PDF or Markdown. A header decides the order of the columns and their
 * units. Returns undefined if the text is only one cell.
 */
export function parsePastedTable(
  text: string,
  columns: readonly PastedTableColumn[],
): ParsedInput<PastedRows> | undefined {
  if (text.length > MAX_PASTED_CHARACTERS) return invalidInputResult('The pasted table is too large.')
  const lines = splitPastedLines(removeListMarkers(normalizePastedText(text)))
  const [only = ''] = lines
  const isOneCell = /^[^\t|;,:]*$/.test(only) && (only.match(NUMBER)?.length ?? 0) < 2
  if (lines.length < 2 && (isOneCell || (!only.includes('\t') && parsePastedNumber(only, ANY_UNIT).ok)))
    return undefined
  const { rows: all, delimiter } = splitCells(lines)
  // Skip any caption above the table. A caption is a line with only one cell and no number.
  const start = all.findIndex((cells) => filled(cells).length > 1 || cells.some(isNumeric))
  const table = all.slice(all[start]?.some(isNumeric) ? 0 : Math.max(0, start))
  const width = maxOverItems(table, ({ length }) => length, 0)
  const used = createArray(width, (i) => i).filter((i) => table.some((cells) => cells[i]))
  const hasHeader = !table[0]?.some(isNumeric) && table.some((cells) => cells.some(isNumeric))
  const body = table.slice(hasHeader ? 1 : 0)
  const isTransposed =
    body.length > 1 &&
    body.every(([name = '']) => !isNumeric(name) && columns.slice(1).some(({ header }) => header.test(name)))
  if (isTransposed)
    return invalidInputResult(`The pasted table seems to have its titles in the rows. ${listColumns(columns)}`)
  const ambiguity = findAmbiguity(body, delimiter)
  if (ambiguity !== undefined) return invalidInputResult(ambiguity)
  const titles = used.map((i) => (hasHeader ? (table[0]?.[i] ?? '') : ''))
  const targets = hasHeader
    ? matchHeader(titles, columns)
    : { ok: true as const, value: used.map((i) => i - (used[0] ?? 0)) }
  if (!targets.ok) return targets
  if (targets.value.some((index) => index >= columns.length))
    return invalidInputResult(`The pasted table has too many columns. ${listColumns(columns)}`)
  const toRow = (cells: readonly string[]) =>
    columns.map((_, column) => {
      const position = targets.value.indexOf(column)
      const cell = position < 0 ? undefined : (cells[used[position] as number] ?? '')
      const [unit] = HEADER_UNIT.exec(titles[position] ?? '') ?? []
      return unit && cell && isNumeric(cell) && /\d$/.test(cell) ? `${cell} ${unit}` : cell
    })
  return { ok: true, value: body.map(toRow) }
}
