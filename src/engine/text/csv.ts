// The main build of Papa Parse requires Node.js's streams, which a browser bundle does not have.
import Papa from 'papaparse/papaparse.min.js'

/** An undefined cell is empty. An `{ identifier }`, such as a student ID, stays text even if it looks like a number. */
type CsvCell = string | number | boolean | undefined | { readonly identifier: string }
type CsvRows = readonly (readonly CsvCell[])[]

const FORMULA_START = /^\s*[=+\-@＝＋－＠]|^[\t\r]/
/** Excel keeps a plain integer of up to 11 digits, but rewrites 007, longer numbers, 1E5 and 3-12. */
const REWRITTEN_BY_EXCEL = /^(?![1-9]\d{0,10}$)\d[\d.:/eE-]*$/

/** Text can come from an untrusted file, so a spreadsheet must not run it as a formula. */
function protectCell(cell: CsvCell): CsvCell {
  if (typeof cell === 'object')
    return REWRITTEN_BY_EXCEL.test(cell.identifier) ? `="${cell.identifier}"` : protectCell(cell.identifier)
  return typeof cell === 'string' && FORMULA_START.test(cell) ? `'${cell}` : cell
}

/** Formats a table as CSV (RFC 4180). */
export function formatCsv(rows: CsvRows): string {
  const cells = rows.map((row) => row.map(protectCell))
  // In many countries, a spreadsheet also splits cells at semicolons and tabs.
  return `${Papa.unparse(cells, { quotes: (cell) => /[;\t]/.test(cell) })}\r\n`
}

/** Like `formatCsv`, but starts with a byte order mark. Without the mark, Excel reads the file in a legacy code page. */
export const formatSpreadsheetCsv = (rows: CsvRows): string => `\uFEFF${formatCsv(rows)}`
