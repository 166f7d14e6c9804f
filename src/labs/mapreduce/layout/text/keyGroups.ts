import type { ValueOfPair } from '../../../../protocols/mapreduce/state.ts'
import { formatQuotedKey } from '../../../../protocols/mapreduce/text/phrases.ts'
import { truncateLabel } from '../../../../scene/graphics/fitText.ts'
import { type ReducerKeyWithValues, valuesInReduceOrder } from '../../model/reduceTasks.ts'
import { textWidthInCharacters } from './flowTokens.ts'

/** The rows of a reducer as text, such as `"rose"` and `→ [1, 3] → 4`. */
interface ReducerRowTexts {
  readonly texts: readonly { readonly key: string; readonly values: string }[]
  /** The column at which the values of every row start. */
  readonly valuesAt: number
}

const GAP = 0.8
/** If both keys and value lists are long, the lists get up to this fraction of the line. */
const MAX_LIST_SHARE = 0.6

/**
 * Formats rows such as `"rose" → [1, 3] → 4` to fit `maxColumns` characters. If a row is too long, the result (`→ 4`)
 * is removed first, and then values from the list.
 */
export function formatReducerRows(rows: readonly ReducerKeyWithValues[], maxColumns: number): ReducerRowTexts {
  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map(textWidthInCharacters))
  const lists = rows.map((row) => formatValues(row, maxColumns))
  const keyWidth = Math.min(
    widest(rows.map(({ word }) => formatQuotedKey(word))),
    maxColumns - GAP - Math.min(widest(lists), maxColumns * MAX_LIST_SHARE),
  )
  const keyLength = Math.max(2, Math.floor(keyWidth - textWidthInCharacters('""') + 0.01))
  const fitKey = (word: string) =>
    textWidthInCharacters(formatQuotedKey(word)) <= keyWidth + 0.01
      ? formatQuotedKey(word)
      : formatQuotedKey(word, truncateLabel(word, keyLength))
  const valuesAt = keyWidth + GAP
  return {
    valuesAt,
    texts: rows.map((row) => ({
      key: fitKey(row.word),
      values: formatValues(row, maxColumns - valuesAt),
    })),
  }
}

function formatValues(row: ReducerKeyWithValues, maxColumns: number): string {
  const values = valuesInReduceOrder(row)
  if (values.length === 0) return ''
  const list = `→ [${values.join(', ')}]`
  const candidates = row.sum === undefined ? [list] : [`${list} → ${row.sum}`, list]
  const fitting = candidates.find((text) => textWidthInCharacters(text) <= maxColumns + 0.01)
  return (
    fitting ?? `→ [${joinValuesWithinCharacterLimit(values, Math.floor(maxColumns - textWidthInCharacters('→ []')))}]`
  )
}

/** Joins as many whole values with commas as fit into `limit` characters. An ellipsis replaces the rest. */
export function joinValuesWithinCharacterLimit(values: readonly ValueOfPair[], limit: number): string {
  const all = values.join(', ')
  if (all.length <= limit) return all
  let shown = ''
  for (const value of values) {
    const longer = shown === '' ? String(value) : `${shown}, ${value}`
    if (longer.length + 2 > limit) break
    shown = longer
  }
  return shown === '' ? '…' : `${shown} …`
}
