import { type ReduceRow, valuesOfRow } from '../picture/reduces.ts'
import { cut, fitValues } from './fit.ts'
import { columnsOf } from './flow.ts'

/** The rows of a reducer as text, such as `"rose"` and `→ [1, 3] → 4`. */
export interface Groups {
  readonly texts: readonly { readonly key: string; readonly values: string }[]
  /** The column at which the values of every row start. */
  readonly valuesAt: number
}

const GAP = 0.8
/** If both keys and value lists are long, the lists get up to this fraction of the line. */
const MAX_LIST_SHARE = 0.6

/**
 * Formats rows for lines of `maxColumns` characters. If a row does not fit, the result of reduce is dropped before any
 * value is.
 */
export function formatGroups(rows: readonly ReduceRow[], wide: number): Groups {
  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map(columnsOf))
  const lists = rows.map((row) => formatValues(row, wide))
  const keyWidth = Math.min(
    widest(rows.map(({ word }) => `"${word}"`)),
    wide - GAP - Math.min(widest(lists), wide * MAX_LIST_SHARE),
  )
  const keyLength = Math.max(2, Math.floor(keyWidth - columnsOf('""') + 0.01))
  const valuesAt = keyWidth + GAP
  return {
    valuesAt,
    texts: rows.map((row) => ({
      key: `"${cut(row.word, keyLength)}"`,
      values: formatValues(row, wide - valuesAt),
    })),
  }
}

function formatValues(row: ReduceRow, wide: number): string {
  const values = valuesOfRow(row)
  if (values.length === 0) return ''
  const list = `→ [${values.join(', ')}]`
  const candidates = row.sum === undefined ? [list] : [`${list} → ${row.sum}`, list]
  const fitting = candidates.find((text) => columnsOf(text) <= wide + 0.01)
  return fitting ?? `→ [${fitValues(values, Math.floor(wide - columnsOf('→ []')))}]`
}
