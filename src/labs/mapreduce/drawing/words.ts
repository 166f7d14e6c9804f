import type { KeyValuePair, MapInputMode } from '../../../protocols/mapreduce/state.ts'
import { decodeUtf8, encodeUtf8 } from '../../../protocols/mapreduce/text.ts'
import { wordCountMap } from '../../../protocols/mapreduce/wordCount.ts'
import type { Point } from '../../../scene/geometry.ts'
import type { MapPicture } from '../picture/maps.ts'
import type { JobPicture } from '../picture/picture.ts'
import { valuesOfRow } from '../picture/reduces.ts'
import type { SplitPicture } from '../picture/splits.ts'
import { monoFits, monoWidth } from './fit.ts'
import { columnsOf, ELLIPSIS, flow, type Placed, type Token, tokenOfPair } from './flow.ts'
import { type Box, boxIn, type JobLayout, LEAD } from './layout.ts'

/** A text token with its pixel position in the figure. */
export interface Word extends Token {
  readonly x: number
  /** The text baseline. */
  readonly y: number
  readonly width: number
}

/** Returns the baseline of a box's title. */
export function headOf(box: Box, { fontSizes }: JobLayout): number {
  const isLow = box.height < 6 * fontSizes.text
  return box.y + Math.min(fontSizes.text * (isLow ? 1.2 : 1.45), box.height * 0.5 + fontSizes.text * 0.35)
}

export const padOf = (box: Box, { zoom }: JobLayout) => Math.min(10 * zoom, Math.max(6, box.width * 0.04))

/** Returns how many lines fit under the title of a box, and the line height to use if `wanted` lines are needed. */
export function linesIn(box: Box, layout: JobLayout, wanted: number): { maxLines: number; lineHeight: number } {
  const { mono } = layout.fontSizes
  const space = box.y + box.height - headOf(box, layout) - mono * 0.42
  const most = Math.max(0, Math.floor(space / (mono * LEAD.low) + 0.05))
  return { maxLines: most, lineHeight: Math.min(mono * LEAD.high, space / Math.max(1, Math.min(most, wanted))) }
}

/** Returns the baseline of a split's footer, which says where the split is stored. */
export const footOf = (box: Box, { fontSizes }: JobLayout) => box.y + box.height - fontSizes.text * 0.6

/** Returns the lowest baseline for a split's text that leaves space for the footer. */
export const lastLineAboveFoot = (box: Box, layout: JobLayout) => footOf(box, layout) - layout.fontSizes.text * 1.2

export const showsLocation = ({ hosts }: SplitPicture, { hasNodes }: JobLayout) => hasNodes || hosts.length === 0

/** A split that has space for fewer lines above its location puts the location in its title instead. */
const MIN_LINES_ABOVE_FOOT = 5

/** Positions the words of a split's text inside its box. */
export function wordsOfSplit(split: SplitPicture, how: MapInputMode, layout: JobLayout): Word[] {
  const box = boxIn(layout, 'split', split.index)
  if (box === undefined) return []
  const { lineHeight } = linesIn(box, layout, Number.POSITIVE_INFINITY)
  const aboveFoot = Math.floor((lastLineAboveFoot(box, layout) - headOf(box, layout)) / lineHeight)
  const keepsFoot = showsLocation(split, layout) && aboveFoot >= MIN_LINES_ABOVE_FOOT
  return placed(tokensOf(split.text, how), box, layout, keepsFoot ? aboveFoot : undefined)
}

/** Positions the pairs that map emits. Each input line starts a new line of pairs. */
export function wordsOfMap({ index, emission }: MapPicture, layout: JobLayout): Word[] {
  const box = boxIn(layout, 'map', index)
  if (box === undefined || emission === undefined || !layout.withPairs) return []
  const lines = emission.lines.filter((line) => line.length > 0).map((line) => line.map(tokenOfPair))
  return placed(emission.count === undefined ? [...lines, [ELLIPSIS]] : lines, box, layout)
}

/** Positions a task's current data (text, pairs or output) as a row of text across a narrow stage. */
export function wordsInLine(
  { splits, maps, reduces, outputs, shape }: JobPicture,
  index: number,
  box: Box,
  { part, fontSizes }: JobLayout,
): Word[] {
  const pairs = (all: readonly KeyValuePair[]) =>
    all.map(([key, value], i): Token => {
      const text = `${key} ${value}`.trim()
      return { text: i < all.length - 1 ? `${text},` : text, keys: [key] }
    })
  const ofMap = () => {
    const { partitions, emission } = maps[index] ?? {}
    if (partitions !== undefined) return pairs(partitions.flatMap((partition) => partition.pairs))
    return emission?.lines.flat().map(tokenOfPair) ?? tokensOf(splits[index]?.text ?? '', shape.map).flat()
  }
  const ofReduce = () => {
    const written = outputs[index]?.pairs ?? []
    if (part === 'output' && written.length > 0) return pairs(written)
    const rows = reduces[index]?.rows ?? []
    return rows
      .filter((row) => valuesOfRow(row).length > 0)
      .map((row): Token => ({ text: `${row.word}→[${valuesOfRow(row).join(', ')}]`, keys: [row.word] }))
  }
  const x = box.x + monoWidth('m00 ', fontSizes.mono)
  const lead = fontSizes.mono * LEAD.low
  const wide = monoFits(box.x + box.width - x, fontSizes.mono)
  const most = Math.max(1, Math.floor(box.height / lead))
  const lines = flow([part === 'map' ? ofMap() : ofReduce()], wide, most)
  return placeWords(lines, { x, y: box.y + lead }, lead, fontSizes.mono)
}

/** Gives pixel positions to lines of tokens, whose first baseline starts at `start`. */
export function placeWords(lines: readonly (readonly Placed[])[], start: Point, lead: number, size: number): Word[] {
  const cell = monoWidth('0', size)
  return lines.flatMap((line, i) =>
    line.map(({ at, ...token }) => ({
      ...token,
      x: start.x + cell * at,
      y: start.y + lead * i,
      width: cell * columnsOf(token.text),
    })),
  )
}

function placed(lines: readonly (readonly Token[])[], box: Box, layout: JobLayout, maxLines?: number): Word[] {
  const { mono } = layout.fontSizes
  const pad = padOf(box, layout)
  // The same line height in every box keeps the pairs beside the text that they come from.
  const { maxLines: most, lineHeight } = linesIn(box, layout, Number.POSITIVE_INFINITY)
  if (most < 1) return []
  const wide = (box.width - 2 * pad) / monoWidth('0', mono)
  const flowed = flow(lines, wide, maxLines ?? most)
  return placeWords(flowed, { x: box.x + pad, y: headOf(box, layout) + lineHeight }, lineHeight, mono)
}

const known = new Map<string, readonly (readonly Token[])[]>()
const MOST_KNOWN = 256

/** Splits each line of a text into tokens, each with the keys that map emits for it. */
function tokensOf(text: string, how: MapInputMode): readonly (readonly Token[])[] {
  const name = `${how} ${text}`
  let lines = known.get(name)
  if (lines === undefined) {
    const shown = text.replace(/\n+$/, '').split('\n')
    lines = shown.map((line) => (how === 'pairs' ? tokensOfPair(line) : line.split(' ').map(tokenOfWord(how))))
    if (known.size >= MOST_KNOWN) known.clear()
    known.set(name, lines)
  }
  return lines
}

const tokenOfWord = (how: MapInputMode) => (text: string) => ({
  text,
  keys: wordCountMap(encodeUtf8(text), how).map(([key]) => decodeUtf8(key)),
})

/** Splits the line of an input pair into its key and its value, which the figure separates with a space. */
function tokensOfPair(line: string): readonly Token[] {
  const space = line.lastIndexOf(' ')
  if (space < 0) return [{ text: line, keys: [] }]
  const key = line.slice(0, space)
  return [
    { text: key, keys: [key] },
    { text: line.slice(space + 1), keys: [] },
  ]
}
