import { cumsum } from 'd3-array'
import type { MapInputMode } from '../../../../protocols/mapreduce/state.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { InputSplitViewModel } from '../../model/inputSplits.ts'
import type { JobLayout } from '../jobLayout.ts'
import { JOB_TEXT_SIZE } from '../jobLayout.ts'
import {
  bodyOfJobBox,
  divideBodyIntoRows,
  type JobBoxBody,
  layOutTokensInBody,
  type PositionedWordOrPair,
  tokensOfInputText,
} from './boxText.ts'
import {
  countWrappedLines,
  ELLIPSIS_TOKEN,
  monospaceCharWidth,
  textWidthInCharacters,
  type WordOrPairToken,
  wrapTextTokensIntoLines,
} from './flowTokens.ts'

/** The content of a split's box. */
interface SplitTextLayout {
  /** The words that the map task reads. */
  readonly words: readonly PositionedWordOrPair[]
  /** The end of a line that started in an earlier split. */
  readonly skipped: readonly PositionedWordOrPair[]
  /** The areas of the words after the end of the split, one for each line. The split ends where the first area starts. */
  readonly borrowed: readonly PixelRect[]
  /** The labels of the skipped and the borrowed text. Each starts at `x` and is centered on `y`. */
  readonly labels: readonly { readonly text: string; readonly x: number; readonly y: number }[]
}

const SKIPPED_LABEL = 'skipped'
/** A narrower box has no labels, because they would break the skipped text into letters. */
const MIN_COLUMNS_BESIDE_LABEL = 5
/** A box with fewer lines does not give up any words to show where its split starts or ends. */
const MIN_LINES_FOR_BOUNDARY = 3
/** A text keeps this many lines of its start, so that the user recognizes it. */
const MIN_HEAD_LINES = 2

function bodyOfSplitBox(box: PixelRect, layout: JobLayout): JobBoxBody {
  return bodyOfJobBox(box, layout, layout.columns.split.isOpen ? layout.pairFontSize : JOB_TEXT_SIZE)
}

/** Lays out a split's text. The labels appear only if there is space to spare. */
export function layOutSplitText(
  split: InputSplitViewModel,
  mapFunction: MapInputMode,
  box: PixelRect,
  layout: JobLayout,
): SplitTextLayout {
  const body = bodyOfSplitBox(box, layout)
  const tokens = split.text === '' ? [] : tokensOfInputText(split.text, mapFunction)
  if (body.maxLines < 2 ? split.text !== '' : split.skipped === '' && split.borrowed === undefined)
    return { ...layOutWordsUpToEnd(split, tokens, body), skipped: [], labels: [] }
  const { isOpen } = layout.columns.split
  const cell = monospaceCharWidth(body.fontSize)
  const columnsBesideLabel = body.maxColumns - estimateTextWidth(SKIPPED_LABEL, JOB_TEXT_SIZE) / cell - 1
  const hasLabels = isOpen && columnsBesideLabel >= MIN_COLUMNS_BESIDE_LABEL
  const skippedColumns = hasLabels ? columnsBesideLabel : body.maxColumns
  const skippedTokens = split.skipped === '' ? [] : [split.skipped.split(' ').map((text) => ({ text, keys: [] }))]
  const ownLines = countWrappedLines(tokens, body.maxColumns)
  const spare = body.maxLines - ownLines
  const skippedLines = Math.min(
    countWrappedLines(skippedTokens, skippedColumns),
    Math.max(spare, Number(body.maxLines >= MIN_LINES_FOR_BOUNDARY)),
  )
  const wanted = [skippedLines, ownLines, Number(hasLabels && split.borrowed !== undefined && spare > skippedLines)]
  const rows = divideBodyIntoRows(body, wanted.filter(Boolean))
  const [skippedRow, ownRow, labelRow] = wanted.map((lines) => (lines > 0 ? rows.shift() : undefined))
  const skipped = skippedRow ? layOutTokensInBody(skippedTokens, { ...skippedRow, maxColumns: skippedColumns }) : []
  const { words, borrowed } = layOutWordsUpToEnd(split, tokens, ownRow ?? body)
  const [lastSkipped, lastBorrowed] = [skipped.at(-1), borrowed.at(-1)]
  const labels: SplitTextLayout['labels'][number][] = []
  if (hasLabels && lastSkipped) {
    const { x, y, width, height } = lastSkipped
    labels.push({ text: SKIPPED_LABEL, x: x + width + cell, y: y + height / 2 })
  }
  if (labelRow && lastBorrowed && split.borrowed) {
    const [next, last] = [split.index + 1, split.index + split.borrowed.splits]
    const text = last > next ? `from splits ${next}–${last}` : `from split ${next}`
    const x = Math.min(lastBorrowed.x, body.x + body.width - estimateTextWidth(text, JOB_TEXT_SIZE))
    if (x >= body.x) labels.push({ text, x, y: lastBorrowed.y + lastBorrowed.height + 0.8 * JOB_TEXT_SIZE })
  }
  return { words, skipped, borrowed, labels }
}

/** Wrapping drops spaces and may break words, so positions in a text count only its other characters. */
const lengthWithoutSpaces = (text: string) => text.replace(/[ \n]/g, '').length

/** Lays out the words that map reads. If they do not fit, the middle gives way to the end of the split. */
function layOutWordsUpToEnd(
  { text, borrowed }: InputSplitViewModel,
  tokens: readonly (readonly WordOrPairToken[])[],
  body: JobBoxBody,
): Pick<SplitTextLayout, 'words' | 'borrowed'> {
  if (borrowed === undefined) return { words: layOutTokensInBody(tokens, body), borrowed: [] }
  const end = lengthWithoutSpaces(text.slice(0, borrowed.at))
  const words = layOutTokensInBody(tokens, body)
  const fromStart = { words, borrowed: findAreasAfter(end, words) }
  if (fromStart.borrowed.length > 0 || body.maxLines < MIN_LINES_FOR_BOUNDARY) return fromStart
  const all = tokens.flat()
  const wordEnds = cumsum(all, (token) => lengthWithoutSpaces(token.text))
  const divided = wordEnds.findIndex((wordEnd) => wordEnd > end)
  if (divided < 0) return fromStart
  const tail = [[ELLIPSIS_TOKEN, ...all.slice(divided)]]
  const headLines = Math.max(MIN_HEAD_LINES, body.maxLines - countWrappedLines(tail, body.maxColumns))
  const head = wrapTextTokensIntoLines(tokens, body.maxColumns, Number.POSITIVE_INFINITY).slice(0, headLines)
  const shortened = layOutTokensInBody([...head, ...tail], body)
  const areas = findAreasAfter(end - (wordEnds[divided - 1] ?? 0), shortened.slice(head.flat().length + 1))
  return areas.length > 0 ? { words: shortened, borrowed: areas } : fromStart
}

/** Returns the area of each line that comes after the first `length` characters. */
function findAreasAfter(length: number, words: readonly PositionedWordOrPair[]): PixelRect[] {
  const areas: PixelRect[] = []
  let remaining = length
  for (const { text: word, x, y, width, height, fontSize } of words) {
    const own = word.slice(0, Math.max(0, remaining))
    remaining -= lengthWithoutSpaces(word)
    if (remaining >= 0 || (word === ELLIPSIS_TOKEN.text && areas.length === 0)) continue
    const sameLine = areas.at(-1)?.y === y ? areas.pop() : undefined
    const left = sameLine?.x ?? x + textWidthInCharacters(own) * monospaceCharWidth(fontSize)
    areas.push({ x: left, y, width: x + width - left, height })
  }
  return areas
}
