import type { ReducerKeyWithValues } from '../../model/reduceTasks.ts'
import { textWidthInCharacters } from './flowTokens.ts'
import { formatReducerRows } from './keyGroups.ts'

/** A reducer's key with its values on several lines. */
export interface WrappedReducerRow {
  readonly key: string
  /** The first line follows the key, and may be empty. `at` is the column at which a line starts. */
  readonly lines: readonly { readonly text: string; readonly at: number }[]
}

const GAP_AFTER_KEY = 0.8
const INDENT = 1.2

/**
 * Wraps a reducer's rows, so that long values such as `["order","book"]` are shown in full. The results of reduce are
 * left out if necessary, because the output file shows them too.
 *
 * @returns undefined if every row fits on one line, or if the rows need more than `maxLines` lines.
 */
export function wrapReducerRows(
  rows: readonly ReducerKeyWithValues[],
  maxColumns: number,
  maxLines: number,
): readonly WrappedReducerRow[] | undefined {
  if (rows.length >= maxLines) return undefined
  const whole = formatReducerRows(rows, Number.POSITIVE_INFINITY).texts
  const fitted = formatReducerRows(rows, maxColumns).texts
  if (whole.every(({ key, values }, i) => key === fitted[i]?.key && values === fitted[i]?.values)) return undefined
  const withoutResults = whole.map(({ key, values }) => ({ key, values: values.replace(/(?<=\]) → .*$/, '') }))
  return [whole, withoutResults]
    .map((texts) => texts.map(({ key, values }) => wrapRow(key, values, maxColumns)))
    .find((wrapped) => {
      const lines = wrapped.flatMap((row) => row.lines)
      return lines.length <= maxLines && lines.every(({ text, at }) => at + textWidthInCharacters(text) <= maxColumns)
    })
}

/** Breaks a line only between two values, or before the result. */
function wrapRow(key: string, values: string, maxColumns: number): WrappedReducerRow {
  let line = { text: '', at: textWidthInCharacters(key) + GAP_AFTER_KEY }
  const lines = [line]
  const [list = '', ...result] = values.split(/(?<=\]) (?=→)/)
  for (const part of [...list.split(/(?<=,) /), ...result]) {
    const longer = `${line.text} ${part}`.trimStart()
    if (line.at + textWidthInCharacters(longer) <= maxColumns) line.text = longer
    else {
      line = { text: part, at: INDENT }
      lines.push(line)
    }
  }
  return { key, lines }
}
