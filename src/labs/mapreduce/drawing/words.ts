import type { MapFunction, Pair } from '../../../protocols/mapreduce/state.ts'
import { toBytes, toText } from '../../../protocols/mapreduce/text.ts'
import { map } from '../../../protocols/mapreduce/wordCount.ts'
import type { Point } from '../../../scene/geometry.ts'
import type { MapPicture } from '../picture/maps.ts'
import type { JobPicture } from '../picture/picture.ts'
import { valuesOfRow } from '../picture/reduces.ts'
import type { SplitPicture } from '../picture/splits.ts'
import { monoFits, monoWidth } from './fit.ts'
import { columnsOf, ELLIPSIS, flow, type Placed, type Token, tokenOfPair } from './flow.ts'
import { type Box, boxIn, type JobLayout, LEAD } from './layout.ts'

/** A word where it stands on the figure. */
export interface Word extends Token {
  readonly x: number
  /** The baseline of its letters. */
  readonly y: number
  readonly width: number
}

/** The baseline of the title of a box. */
export function headOf(box: Box, { letters }: JobLayout): number {
  const isLow = box.height < 6 * letters.text
  return box.y + Math.min(letters.text * (isLow ? 1.2 : 1.45), box.height * 0.5 + letters.text * 0.35)
}

export const padOf = (box: Box, { zoom }: JobLayout) => Math.min(10 * zoom, Math.max(6, box.width * 0.04))

/** How many lines fit under the title of a box, and their height if `wanted` lines are needed. */
export function linesIn(box: Box, layout: JobLayout, wanted: number): { most: number; lead: number } {
  const { mono } = layout.letters
  const space = box.y + box.height - headOf(box, layout) - mono * 0.42
  const most = Math.max(0, Math.floor(space / (mono * LEAD.low) + 0.05))
  return { most, lead: Math.min(mono * LEAD.high, space / Math.max(1, Math.min(most, wanted))) }
}

/** The baseline of the line at the bottom of a split that says where it is stored. */
export const footOf = (box: Box, { letters }: JobLayout) => box.y + box.height - letters.text * 0.6

/** The lowest baseline of a split's text that leaves space for its location below. */
export const lastLineAboveFoot = (box: Box, layout: JobLayout) => footOf(box, layout) - layout.letters.text * 1.2

export const showsLocation = ({ hosts }: SplitPicture, { hasNodes }: JobLayout) => hasNodes || hosts.length === 0

/** A split that has space for fewer lines above its location puts the location in its title instead. */
const MIN_LINES_ABOVE_FOOT = 5

/** The words of a split's text. */
export function wordsOfSplit(split: SplitPicture, how: MapFunction, layout: JobLayout): Word[] {
  const box = boxIn(layout, 'split', split.index)
  if (box === undefined) return []
  const { lead } = linesIn(box, layout, Number.POSITIVE_INFINITY)
  const aboveFoot = Math.floor((lastLineAboveFoot(box, layout) - headOf(box, layout)) / lead)
  const keepsFoot = showsLocation(split, layout) && aboveFoot >= MIN_LINES_ABOVE_FOOT
  return placed(tokensOf(split.text, how), box, layout, keepsFoot ? aboveFoot : undefined)
}

/** The pairs that map emits, each line of the split beginning a line. */
export function wordsOfMap({ index, emission }: MapPicture, layout: JobLayout): Word[] {
  const box = boxIn(layout, 'map', index)
  if (box === undefined || emission === undefined || !layout.withPairs) return []
  const lines = emission.lines.filter((line) => line.length > 0).map((line) => line.map(tokenOfPair))
  return placed(emission.count === undefined ? [...lines, [ELLIPSIS]] : lines, box, layout)
}

/** A task in words, across a narrow stage: what has become of its text by now. */
export function wordsInLine(
  { splits, maps, reduces, outputs, shape }: JobPicture,
  index: number,
  box: Box,
  { part, letters }: JobLayout,
): Word[] {
  const pairs = (all: readonly Pair[]) =>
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
  const x = box.x + monoWidth('m00 ', letters.mono)
  const lead = letters.mono * LEAD.low
  const wide = monoFits(box.x + box.width - x, letters.mono)
  const most = Math.max(1, Math.floor(box.height / lead))
  const lines = flow([part === 'map' ? ofMap() : ofReduce()], wide, most)
  return placeWords(lines, { x, y: box.y + lead }, lead, letters.mono)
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
  const { mono } = layout.letters
  const pad = padOf(box, layout)
  // The same line height in every box keeps the pairs beside the text that they come from.
  const { most, lead } = linesIn(box, layout, Number.POSITIVE_INFINITY)
  if (most < 1) return []
  const wide = (box.width - 2 * pad) / monoWidth('0', mono)
  const flowed = flow(lines, wide, maxLines ?? most)
  return placeWords(flowed, { x: box.x + pad, y: headOf(box, layout) + lead }, lead, mono)
}

const known = new Map<string, readonly (readonly Token[])[]>()
const MOST_KNOWN = 256

/** The lines of a text in pieces, with the words that map makes of each. */
function tokensOf(text: string, how: MapFunction): readonly (readonly Token[])[] {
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

const tokenOfWord = (how: MapFunction) => (text: string) => ({
  text,
  keys: map(toBytes(text), how).map(([key]) => toText(key)),
})

/** The key of a pair, which the figure parts from its value by a space. */
function tokensOfPair(line: string): readonly Token[] {
  const space = line.lastIndexOf(' ')
  if (space < 0) return [{ text: line, keys: [] }]
  const key = line.slice(0, space)
  return [
    { text: key, keys: [key] },
    { text: line.slice(space + 1), keys: [] },
  ]
}
