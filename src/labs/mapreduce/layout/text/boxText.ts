import { range, sum } from 'd3-array'
import { decodeUtf8, encodeUtf8 } from '../../../../engine/input/utf8.ts'
import { createBoundedCache } from '../../../../protocols/collections.ts'
import { wordCountMap } from '../../../../protocols/mapreduce/data/taskExecution.ts'
import type { MapInputMode } from '../../../../protocols/mapreduce/state.ts'
import type { PixelRect, Point } from '../../../../scene/graphics/geometry.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { type JobLayout, LINE_HEIGHTS } from '../jobLayout.ts'
import {
  createTokenForPair,
  ELLIPSIS_TOKEN,
  monospaceCharWidth,
  type TokenInWrappedLine,
  tokenWidthInCharacters,
  type WordOrPairToken,
  wrapTextTokensIntoLines,
} from './flowTokens.ts'

/** A word or pair with its rectangle in the figure. */
export interface PositionedWordOrPair extends WordOrPairToken, PixelRect {
  readonly fontSize: number
  /** The point from which a new pair travels to its place. */
  readonly origin?: Point
}

/** The area of a box under its title, and the amount of monospaced text that fits into it. */
export interface JobBoxBody extends PixelRect {
  readonly fontSize: number
  readonly maxLines: number
  readonly maxColumns: number
}

const PILL_HEIGHT = 1.42

export const jobBoxPadding = (box: PixelRect): number => (box.width < 200 ? 8 : 11)

export function bodyOfJobBox(box: PixelRect, layout: JobLayout, fontSize = layout.pairFontSize): JobBoxBody {
  const padding = jobBoxPadding(box)
  // Only a box with a tall title has space to spare below its last line.
  const bottomPadding = Math.max(0.12 * layout.titleHeight, layout.titleHeight - 25)
  const [width, height] = [box.width - 2 * padding, box.height - layout.titleHeight - bottomPadding]
  return {
    x: box.x + padding,
    y: box.y + layout.titleHeight,
    width,
    height,
    fontSize,
    maxLines: Math.max(0, Math.floor(height / (fontSize * LINE_HEIGHTS.min))),
    maxColumns: width / monospaceCharWidth(fontSize),
  }
}

/** Boxes with up to this many lines use the same line height, so that neighboring boxes line up. */
const ALIGNED_LINES = 3

/** Returns the number of lines that fit into a body without flattening its pills. */
export const countRoomyLines = ({ height, fontSize }: JobBoxBody): number =>
  Math.floor(height / (fontSize * LINE_HEIGHTS.roomy) + 0.01)

function lineHeightInBody(body: JobBoxBody, lines: number): number {
  const aligned = Math.min(ALIGNED_LINES, countRoomyLines(body))
  return Math.min(body.fontSize * LINE_HEIGHTS.max, body.height / Math.max(lines, aligned))
}

/**
 * Divides a body into rows. Every row gets one line of text, and the rows that want more lines share the lines that are
 * left.
 */
export function divideBodyIntoRows(body: JobBoxBody, wantedLines: readonly number[]): JobBoxBody[] {
  const linesUpTo = (limit: number) => wantedLines.map((wanted) => Math.min(limit, Math.max(1, wanted)))
  const limit = range(body.maxLines, 1, -1).find((candidate) => sum(linesUpTo(candidate)) <= body.maxLines) ?? 1
  let spare = body.maxLines - sum(linesUpTo(limit))
  const counts = linesUpTo(limit + 1).map((lines) => (lines > limit && spare-- <= 0 ? limit : lines))
  const lineHeight = lineHeightInBody(body, sum(counts))
  return counts.map((maxLines, i) => ({
    ...body,
    y: body.y + sum(counts.slice(0, i)) * lineHeight,
    height: maxLines * lineHeight,
    maxLines,
  }))
}

/** Wraps paragraphs of tokens into a body, and gives each token its rectangle. */
export function layOutTokensInBody(
  paragraphs: readonly (readonly WordOrPairToken[])[],
  body: JobBoxBody,
): PositionedWordOrPair[] {
  const { fontSize } = body
  const lines = wrapTextTokensIntoLines(paragraphs, body.maxColumns, body.maxLines)
  const lineHeight = lineHeightInBody(body, lines.length)
  const height = Math.min(fontSize * PILL_HEIGHT, lineHeight * 0.92)
  const place = ({ at, ...token }: TokenInWrappedLine, line: number) => ({
    ...token,
    x: body.x + monospaceCharWidth(fontSize) * at,
    y: body.y + lineHeight * (line + 0.5) - height / 2,
    width: monospaceCharWidth(fontSize) * tokenWidthInCharacters(token),
    height,
    fontSize,
  })
  return lines.flatMap((line, i) => line.map((token) => place(token, i)))
}

/** Returns the pairs that map emits. Each input line starts a new line of pairs. */
export function tokensOfEmittedPairs({ emission }: MapTaskViewModel): WordOrPairToken[][] {
  if (emission === undefined) return []
  const lines = emission.lines
    .filter((line) => line.length > 0)
    .map((line) => line.map((pair) => createTokenForPair(pair, 'plain')))
  return emission.count === undefined ? [...lines, [ELLIPSIS_TOKEN]] : lines
}

const cacheTokens = createBoundedCache<WordOrPairToken[][]>(256)

/** Splits each line of a text into tokens, each with the keys that map emits for it. */
export function tokensOfInputText(text: string, mapFunction: MapInputMode): readonly (readonly WordOrPairToken[])[] {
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
