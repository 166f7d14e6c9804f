import { EdnOrJsonSyntaxError, readFirstEdnOrJsonValue, type ValueWithLineNumber } from '../text/ednJsonReader.ts'
import type { LineValidationError } from './lineError.ts'

// The `history.txt` of Maelstrom and Jepsen has one event per line: process, type, function, value and, optionally, an
// error. Tabs separate the columns, but become spaces when the text is copied from a terminal.

const FIRST_ROW = /^\s*(?:\d+|:nemesis)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:/
const ROW = /^\s*(\d+|:[\w-]+)\s+:(\S+)\s+:?(\S+)\s+(\S.*)/
const EVENT_TYPE = /(?:^|\s):(?:invoke|ok|fail|info)\s/
const ERROR_COLUMN = 4

export const isTabularHistory = (text: string): boolean => FIRST_ROW.test(text)

/** Parses the clients' events into records of the same form as those in `history.edn`. */
export function parseTabularHistory(text: string, errors: LineValidationError[]): ValueWithLineNumber[] {
  const records: ValueWithLineNumber[] = []
  let isInErrorText = false
  for (const [index, row] of text.split('\n').entries()) {
    const line = index + 1
    const [, process, type, f, rest] = ROW.exec(row) ?? []
    if (process === undefined) {
      // Skip blank lines and the continuation of an error text. The error column may contain line breaks, so it can
      // span several lines.
      if (row.trim() === '' || (isInErrorText && !EVENT_TYPE.test(row))) continue
      errors.push({
        line,
        path: '',
        text: 'expected a process, a type, a function and a value, such as 0 :ok :read [7 1]',
      })
      continue
    }
    isInErrorText = row.split('\t').length > ERROR_COLUMN
    if (process === ':nemesis') continue
    try {
      // `rest` holds the value column and possibly an error column, which may not be valid EDN. Prefixing "[" makes
      // them look like a list, of which only the first item is parsed.
      const value = readFirstEdnOrJsonValue(`[${rest}`, 'edn')
      records.push({ line, value: { process: readFirstEdnOrJsonValue(process, 'edn'), type, f, value } })
    } catch (error) {
      if (!(error instanceof EdnOrJsonSyntaxError)) throw error
      errors.push({ line, path: 'value', text: error.message })
    }
  }
  return records
}
