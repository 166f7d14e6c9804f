import { max, sum } from 'd3-array'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { formatKeyOrValue } from '../../../narration/mapreduce/pairText.ts'
import type { KeyValuePair, ValueOfPair } from '../../../protocols/mapreduce/state.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { OutputFileViewModel } from '../model/outputFiles.ts'
import {
  keysInReducerRow,
  type ReducerKeyWithValues,
  reducerRowContainsKey,
  valuesInReduceOrder,
} from '../model/reduceTasks.ts'
import { type JobLayout, LINE_HEIGHTS } from './jobLayout.ts'
import {
  bodyOfJobBox,
  countRoomyLines,
  divideBodyIntoRows,
  type JobBoxBody,
  layOutTokensInBody,
  type PositionedWordOrPair,
} from './text/boxText.ts'
import {
  countWrappedLines,
  fitTextToColumns,
  KEY_SHARE,
  monospaceCharWidth,
  PILL_PADDING,
  textWidthInCharacters,
  tokenWidthInCharacters,
  type WordOrPairToken,
  wrapTextTokensIntoLines,
} from './text/flowTokens.ts'

/** A key with its values, in a reducer or an output file. */
interface KeyRow<T> extends PixelRect {
  readonly row: T
  /** The key comes first. */
  readonly tokens: readonly PositionedWordOrPair[]
  /** Whether the key and every value are uncut, and the pills have their full height. */
  readonly isWhole: boolean
}

/** The visible rows of a box, and a note about the rows that do not fit. */
interface KeyListLayout<T> {
  readonly rows: readonly KeyRow<T>[]
  readonly note: readonly PositionedWordOrPair[]
}

/** No row has space for more values than this. */
const MAX_SHOWN_VALUES = 40

/** A narrower output file has only an arrow before the correct value. */
const MIN_WIDTH_FOR_CORRECTION_LABEL_PX = 160

/** Short keys get this many characters, so that the values of neighboring boxes line up. */
const ALIGNED_KEY_COLUMNS = 5
const KEY_GAP_COLUMNS = 1.4

/**
 * Shortens keys. If two keys would then look the same, as in a secondary sort, all keys lose their middle instead of
 * their end, so that their order stays visible.
 */
function fitKeysToColumns(keys: readonly string[], columns: number): string[] {
  const starts = keys.map((key) => fitTextToColumns(key, columns))
  if (new Set(starts).size === new Set(keys).size) return starts
  return keys.map((key, i) => {
    if (starts[i] === key) return key
    const lastField = key.split('\\t').at(-1) ?? ''
    const end = Array.from(lastField)
      .slice(-Math.max(1, Math.floor(columns / 2)))
      .join('')
    return fitTextToColumns(key, columns - textWidthInCharacters(end)) + end
  })
}

/** The lines of one key are closer together than the rows, so that each key reads as one paragraph. */
function layOutWrappedKey(key: WordOrPairToken, area: JobBoxBody): PositionedWordOrPair[] {
  const words = layOutTokensInBody([[key]], area)
  const top = words[0]?.y ?? area.y
  if (words.at(-1)?.y === top) return words
  const height = LINE_HEIGHTS.min * area.fontSize
  const scale = (height * area.maxLines) / area.height
  return words.map((word) => ({ ...word, height, y: top + (word.y - top) * scale + (word.height - height) / 2 }))
}

/**
 * Places the keys in one column and their values in another. A long list of values wraps if there are spare lines,
 * and so does a key of several words.
 *
 * @param wanted the index of a row that must be shown. If necessary, it replaces the last visible row.
 * @param marked the row of the key that the user follows.
 */
function placeRows<T>(
  all: readonly T[],
  body: JobBoxBody,
  wanted: number,
  tokensOf: (row: T) => readonly [key: WordOrPairToken, values: WordOrPairToken[]],
  marked?: T,
): KeyListLayout<T> {
  if (body.maxLines === 0) return { rows: [], note: [] }
  const isWiderThanLine = ([key, values]: ReturnType<typeof tokensOf>) =>
    wrapTextTokensIntoLines([values], body.maxColumns - tokenWidthInCharacters(key) - KEY_GAP_COLUMNS, 2).length > 1
  // If keys are hidden anyway, one more gives way to the values that the headline lists.
  const extraLines =
    marked && all.length > body.maxLines && body.maxLines > 3 && isWiderThanLine(tokensOf(marked)) ? 1 : 0
  const count = all.length > body.maxLines ? body.maxLines - 1 - extraLines : all.length
  const shown = all.slice(0, count).map((row, i) => (i === count - 1 && wanted > i ? (all[wanted] as T) : row))
  const cells = shown.map(tokensOf)
  const longestKey = max(cells, ([key]) => tokenWidthInCharacters(key)) ?? 0
  const widestKey = Math.max(
    longestKey,
    Math.min(ALIGNED_KEY_COLUMNS, longestKey + 2, Math.floor(body.maxColumns * 0.35)),
  )
  // A long key leaves space for a second short value, so that a list does not become a column.
  const widestValue =
    max(cells, ([, values]) => (max(values, tokenWidthInCharacters) ?? 0) + (values.length > 1 ? 3.5 : 0)) ?? 0
  const keyColumns = Math.min(
    widestKey,
    Math.max(Math.min(longestKey, body.maxColumns * KEY_SHARE), body.maxColumns - widestValue - 1.5),
  )
  const valuesAt = keyColumns + KEY_GAP_COLUMNS
  const maxColumns = body.maxColumns - valuesAt
  const valueLines = cells.map(([, values]) => wrapTextTokensIntoLines([values], maxColumns, body.maxLines).length)
  const wholeLines = cells.map(([key], i) => Math.max(countWrappedLines([[key]], keyColumns), valueLines[i] ?? 0))
  const wrapsKeys =
    sum(wholeLines) <= countRoomyLines(body) &&
    cells.every(([{ text }]) => text.split(' ').every((word) => textWidthInCharacters(word) <= keyColumns))
  const wantedLines =
    extraLines > 0 ? shown.map((row) => (row === marked ? 2 : 1)) : wrapsKeys ? wholeLines : valueLines
  const areas = divideBodyIntoRows(body, count < all.length ? [...wantedLines, 1] : wantedLines)
  const keyTexts = fitKeysToColumns(
    cells.map(([key]) => key.text),
    keyColumns,
  )
  const rows = cells.map(([key, values], i) => {
    const area = areas[i] as JobBoxBody
    const firstLine = { ...area, height: area.height / area.maxLines, maxLines: 1 }
    const isCut = shown[i] === marked && (valueLines[i] ?? 0) > area.maxLines
    const start = isCut ? Math.min(valuesAt, tokenWidthInCharacters(key) + KEY_GAP_COLUMNS) : valuesAt
    const valuesArea = {
      ...area,
      x: area.x + start * monospaceCharWidth(body.fontSize),
      maxColumns: body.maxColumns - start,
    }
    const tokens = [
      ...(wrapsKeys
        ? layOutWrappedKey(key, { ...area, maxColumns: keyColumns })
        : layOutTokensInBody([[{ ...key, text: keyTexts[i] as string }]], firstLine)),
      ...layOutTokensInBody([values], valuesArea),
    ]
    const isWhole = wrapsKeys && values.every((value) => tokenWidthInCharacters(value) <= maxColumns + 0.01)
    return { ...area, row: shown[i] as T, tokens, isWhole }
  })
  const noteArea = areas[count]
  const text = `${formatWithSeparators(all.length - count)} ${count > 0 ? 'more' : 'keys'}`
  return { rows, note: noteArea ? layOutTokensInBody([[{ text, keys: [] }]], noteArea) : [] }
}

/**
 * Lays out a reducer's keys. Each value is a pill, and each pair in `expected` has an empty slot. If not all keys fit,
 * one key is kept visible: `markedKey` or, if there is none, a key that has just arrived.
 */
export function layOutReducerRows(
  rows: readonly ReducerKeyWithValues[],
  box: PixelRect,
  layout: JobLayout,
  markedKey?: string,
  expected: readonly KeyValuePair[] = [],
): KeyListLayout<ReducerKeyWithValues> {
  // In a wide box, the keys line up with the title, which leaves space for the diamond of the marked key.
  const indent = clamp(box.width - 160, 0, 23)
  const body = bodyOfJobBox({ ...box, x: box.x + indent, width: box.width - indent }, layout)
  const wanted = rows.findIndex((row) =>
    markedKey === undefined ? row.fresh.length > 0 : reducerRowContainsKey(row, markedKey),
  )
  function tokensOf(row: ReducerKeyWithValues): [WordOrPairToken, WordOrPairToken[]] {
    const fresh = [...row.fresh]
    const pillOf = (value: ValueOfPair, pill: WordOrPairToken['pill']): WordOrPairToken => {
      const text = formatKeyOrValue(value)
      return { text, value: text, keys: [], pill }
    }
    const arrived = valuesInReduceOrder(row)
      .slice(0, MAX_SHOWN_VALUES)
      .map((value) => {
        const isFresh = fresh.includes(value)
        if (isFresh) fresh.splice(fresh.indexOf(value), 1)
        const isEmphasized = markedKey === undefined ? isFresh : reducerRowContainsKey(row, markedKey)
        return pillOf(value, isEmphasized ? 'solid' : 'colored')
      })
    const slots = expected.filter(([key]) => key === row.word).map(([, value]) => pillOf(value, 'slot'))
    return [{ text: formatKeyOrValue(row.word), keys: keysInReducerRow(row) }, [...arrived, ...slots]]
  }
  return placeRows(rows, body, wanted, tokensOf, markedKey === undefined ? undefined : rows[wanted])
}

/** Places the result of reduce in the box `resultBox`, on the same line as the row's key. A pair that does not fit is only counted. */
export function layOutReduceResult(
  { row, tokens }: KeyRow<ReducerKeyWithValues>,
  resultBox: PixelRect,
  layout: JobLayout,
  isEmphasized = true,
): PositionedWordOrPair[] {
  const first = tokens.find(({ pill }) => pill) ?? tokens[0]
  if (row.sum === undefined || first === undefined) return []
  const body = bodyOfJobBox(resultBox, layout)
  const [whole, columns] = [formatKeyOrValue(row.sum), body.maxColumns - PILL_PADDING]
  const text = fitTextToColumns(
    row.outputLines === 1 && textWidthInCharacters(whole) > columns ? '1 pair' : whole,
    columns,
  )
  const token: WordOrPairToken = { text, value: text, keys: [], pill: isEmphasized ? 'solid' : 'colored' }
  const width = tokenWidthInCharacters(token) * monospaceCharWidth(first.fontSize)
  return [{ ...first, ...token, x: resultBox.x + (resultBox.width - width) / 2, width }]
}

/** Lays out the lines of an output file. A wrong value is followed by the correct value. */
export function layOutOutputRows(
  { pairs, wrongPairs = [], isVerbatim }: OutputFileViewModel,
  box: PixelRect,
  layout: JobLayout,
  markedKey?: string,
): KeyListLayout<KeyValuePair> {
  const wanted = pairs.findIndex(([key]) => key === markedKey)
  const format = (part: string | number) => (isVerbatim && part !== '' ? String(part) : formatKeyOrValue(part))
  const prefix = box.width < MIN_WIDTH_FOR_CORRECTION_LABEL_PX ? '→' : 'correct:'
  return placeRows(pairs, bodyOfJobBox(box, layout), wanted, ([key, value]) => {
    const text = value === '' ? '' : format(value)
    const wrong = wrongPairs.find(({ pair }) => pair[0] === key && String(pair[1]) === String(value))
    const correction = wrong ? [{ text: `${prefix} ${formatKeyOrValue(wrong.expected)}`, keys: [] }] : []
    return [
      { text: format(key), keys: [key] },
      [{ text, value: text, keys: [], isWrong: wrong !== undefined }, ...correction],
    ]
  })
}
