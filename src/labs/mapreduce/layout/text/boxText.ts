import { decodeUtf8, encodeUtf8 } from '../../../../engine/input/utf8.ts'
import { wordCountMap } from '../../../../protocols/mapreduce/data/taskExecution.ts'
import type { KeyValuePair, MapInputMode } from '../../../../protocols/mapreduce/state.ts'
import { countMonospaceCharsThatFit, estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../../scene/graphics/geometry.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { createBoundedCache } from '../../getOrCreate.ts'
import type { InputSplitViewModel } from '../../model/inputSplits.ts'
import type { JobViewModel } from '../../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { listKeysReceivedByReducer } from '../../model/reduceTasks.ts'
import { findJobFigureBox, JOB_LINE_HEIGHT_RANGE, type JobLayout } from '../jobLayout.ts'
import {
  createTokenForPair,
  ELLIPSIS_TOKEN,
  monospaceCharWidth,
  type TokenInWrappedLine,
  textWidthInCharacters,
  type WordOrPairToken,
  wrapTextTokensIntoLines,
} from './flowTokens.ts'

/** A word or pair with its pixel position in the figure. `y` is the baseline of the text. */
export interface PositionedWordOrPair extends WordOrPairToken, Point {
  readonly width: number
}

/** Returns the baseline of a box's title. */
export function jobBoxTitleBaseline(box: PixelRect, { fontSizes }: JobLayout): number {
  const isLow = box.height < 6 * fontSizes.text
  return box.y + Math.min(fontSizes.text * (isLow ? 1.2 : 1.45), box.height * 0.5 + fontSizes.text * 0.35)
}

export const jobBoxPadding = (box: PixelRect, { zoom }: JobLayout) => Math.min(10 * zoom, Math.max(6, box.width * 0.04))

/** Returns how many lines fit under the title of a box, and the line height to use if `wanted` lines are needed. */
export function lineCapacityAndHeightOfBox(box: PixelRect, layout: JobLayout, wanted = Number.POSITIVE_INFINITY) {
  const { mono } = layout.fontSizes
  const space = box.y + box.height - jobBoxTitleBaseline(box, layout) - mono * 0.42
  const maxLines = Math.max(0, Math.floor(space / (mono * JOB_LINE_HEIGHT_RANGE.low) + 0.05))
  return { maxLines, lineHeight: Math.min(mono * JOB_LINE_HEIGHT_RANGE.high, space / clamp(wanted, 1, maxLines)) }
}

/** Returns the baseline of a split's footer, which says where the split is stored. */
export const inputSplitFooterBaseline = (box: PixelRect, { fontSizes }: JobLayout) =>
  box.y + box.height - fontSizes.text * 0.6

/** Returns the lowest baseline for a split's text that leaves space for the footer. */
export const lastTextBaselineInSplit = (box: PixelRect, layout: JobLayout) =>
  inputSplitFooterBaseline(box, layout) - layout.fontSizes.text * 1.2

export const shouldShowInputSplitLocation = ({ hosts }: InputSplitViewModel, { hasNodes }: JobLayout) =>
  hasNodes || hosts.length === 0

/**
 * A split's box has a footer with the split's location only if this many lines of text still fit above the footer.
 * Otherwise the location may be shown in the title.
 */
const MIN_LINES_ABOVE_FOOT = 5

/** Positions the words of a split's text inside its box. */
export function layOutInputSplitText(
  split: InputSplitViewModel,
  mapFunction: MapInputMode,
  layout: JobLayout,
): PositionedWordOrPair[] {
  const box = findJobFigureBox(layout, 'split', split.index)
  if (box === undefined) return []
  const { lineHeight } = lineCapacityAndHeightOfBox(box, layout)
  const aboveFoot = Math.floor((lastTextBaselineInSplit(box, layout) - jobBoxTitleBaseline(box, layout)) / lineHeight)
  const keepsFoot = shouldShowInputSplitLocation(split, layout) && aboveFoot >= MIN_LINES_ABOVE_FOOT
  return layOutInBox(tokensOf(split.text, mapFunction), box, layout, keepsFoot ? aboveFoot : undefined)
}

/** Positions the pairs that map emits. Each input line starts a new line of pairs. */
export function layOutEmittedPairs({ index, emission }: MapTaskViewModel, layout: JobLayout): PositionedWordOrPair[] {
  const box = findJobFigureBox(layout, 'map', index)
  if (box === undefined || emission === undefined || !layout.withPairs) return []
  const lines = emission.lines.filter((line) => line.length > 0).map((line) => line.map(createTokenForPair))
  return layOutInBox(emission.count === undefined ? [...lines, [ELLIPSIS_TOKEN]] : lines, box, layout)
}

/** Positions a task's current data (text, pairs or output) as a row of text across a narrow stage. */
export function layOutTaskTextRow(
  { splits, maps, reduces, outputs, shape }: JobViewModel,
  index: number,
  box: PixelRect,
  { part, fontSizes }: JobLayout,
): PositionedWordOrPair[] {
  const pairs = (all: readonly KeyValuePair[]) =>
    all.map(([key, value], i): WordOrPairToken => {
      const text = `${key} ${value}`.trim()
      return { text: i < all.length - 1 ? `${text},` : text, keys: [key] }
    })
  const ofMap = () => {
    const { partitions, emission } = maps[index] ?? {}
    if (partitions !== undefined) return pairs(partitions.flatMap((partition) => partition.pairs))
    return emission?.lines.flat().map(createTokenForPair) ?? tokensOf(splits[index]?.text ?? '', shape.map).flat()
  }
  const ofReduce = () => {
    const written = outputs[index]?.pairs ?? []
    if (part === 'output' && written.length > 0) return pairs(written)
    return listKeysReceivedByReducer(reduces[index]?.rows ?? []).map(([word, values]) => ({
      text: `${word}→[${values.join(', ')}]`,
      keys: [word],
    }))
  }
  const x = box.x + estimateTextWidth('m00 ', fontSizes.mono, 'code')
  const lineHeight = fontSizes.mono * JOB_LINE_HEIGHT_RANGE.low
  const maxColumns = countMonospaceCharsThatFit(box.x + box.width - x, fontSizes.mono)
  const most = Math.max(1, Math.floor(box.height / lineHeight))
  const lines = wrapTextTokensIntoLines([part === 'map' ? ofMap() : ofReduce()], maxColumns, most)
  return layOutLinesOfTokens(lines, { x, y: box.y + lineHeight }, lineHeight, fontSizes.mono)
}

/** Gives pixel positions to lines of tokens, whose first baseline starts at `start`. */
export function layOutLinesOfTokens(
  lines: readonly (readonly TokenInWrappedLine[])[],
  start: Point,
  lineHeight: number,
  size: number,
): PositionedWordOrPair[] {
  const cell = monospaceCharWidth(size)
  return lines.flatMap((line, i) =>
    line.map(({ at, ...token }) => ({
      ...token,
      x: start.x + cell * at,
      y: start.y + lineHeight * i,
      width: cell * textWidthInCharacters(token.text),
    })),
  )
}

function layOutInBox(
  lines: readonly (readonly WordOrPairToken[])[],
  box: PixelRect,
  layout: JobLayout,
  maxLines?: number,
): PositionedWordOrPair[] {
  const { mono } = layout.fontSizes
  const pad = jobBoxPadding(box, layout)
  // Use the same line height in every box, so that the emitted pairs line up with the input text that they come from.
  const { maxLines: most, lineHeight } = lineCapacityAndHeightOfBox(box, layout)
  if (most < 1) return []
  const maxColumns = (box.width - 2 * pad) / monospaceCharWidth(mono)
  const flowed = wrapTextTokensIntoLines(lines, maxColumns, maxLines ?? most)
  return layOutLinesOfTokens(
    flowed,
    { x: box.x + pad, y: jobBoxTitleBaseline(box, layout) + lineHeight },
    lineHeight,
    mono,
  )
}

const cacheTokens = createBoundedCache<WordOrPairToken[][]>(256)

/** Splits each line of a text into tokens, each with the keys that map emits for it. */
function tokensOf(text: string, mapFunction: MapInputMode): readonly (readonly WordOrPairToken[])[] {
  const tokenOfWord = (word: string) => ({
    text: word,
    keys: wordCountMap(encodeUtf8(word), mapFunction).map(([key]) => decodeUtf8(key)),
  })
  return cacheTokens(`${mapFunction} ${text}`, () =>
    text
      .replace(/\n+$/, '')
      .split('\n')
      .map((line) => (mapFunction === 'pairs' ? tokensOfPair(line) : line.split(' ').map(tokenOfWord))),
  )
}

/** Splits the line of an input pair into its key and its value, which the figure separates with a space. */
function tokensOfPair(line: string): WordOrPairToken[] {
  const space = line.lastIndexOf(' ')
  if (space < 0) return [{ text: line, keys: [] }]
  const key = line.slice(0, space)
  return [
    { text: key, keys: [key] },
    { text: line.slice(space + 1), keys: [] },
  ]
}
