// The main build of Papa Parse requires Node.js's streams, which a browser bundle does not have.
import Papa from 'papaparse/papaparse.min.js'

/** A cell without its outer spaces, and its place in the text, so that it can be replaced alone. */
export interface CsvTableCell {
  readonly value: string
  readonly start: number
  readonly end: number
}

export interface CsvTableRow {
  /** Counts from 1, as a spreadsheet does. */
  readonly number: number
  readonly cells: readonly CsvTableCell[]
  readonly hasBrokenQuotes: boolean
}

/** Parses the first `maxRows` rows, and leaves out the empty ones. */
export function parseCsvTable(text: string, delimiter: string, maxRows: number): CsvTableRow[] {
  const rows: CsvTableRow[] = []
  let rowStart = 0
  let number = 0
  Papa.parse<string[]>(text, {
    delimiter,
    // One file can mix CRLF and LF. The CR then ends the last cell.
    newline: '\n',
    step({ data, errors, meta }, parser) {
      let start = rowStart
      const cells = data.map((value) => {
        const length = text[start] === '"' ? value.replaceAll('"', '""').length + 2 : value.replace(/\r$/, '').length
        const cell = { value: value.trim(), start, end: start + length }
        start = text.indexOf(delimiter, cell.end) + 1
        return cell
      })
      rowStart = meta.cursor
      number++
      if (cells.some(({ value }) => value !== '')) rows.push({ number, cells, hasBrokenQuotes: errors.length > 0 })
      if (rows.length === maxRows) parser.abort()
    },
  })
  return rows
}
