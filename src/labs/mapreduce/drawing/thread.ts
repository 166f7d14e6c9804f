import { reducerForKey } from '../../../protocols/mapreduce/partition.ts'
import { encodeUtf8 } from '../../../protocols/mapreduce/text.ts'
import { curveToSvgPath, type Point } from '../../../scene/geometry.ts'
import { countOf } from '../picture/counts.ts'
import type { JobPicture } from '../picture/picture.ts'
import { valuesIn } from '../picture/trail.ts'
import { hookOf, shuffleCurve } from './curves.ts'
import { type Box, boxIn, type JobLayout } from './layout.ts'
import { partitionRow } from './partitions.ts'
import { rowsOfOutput, rowsOfReduce } from './rows.ts'
import { type Word, wordsOfMap, wordsOfSplit } from './words.ts'

/** One segment of the followed word's path through the job. */
export interface ThreadMark {
  /** The part of the job that the segment covers: `map 0`, `shuffle 0` or `output`. */
  readonly name: string
  /** The `d` attribute of the SVG path. */
  readonly line: string
  readonly width: number
  /** Whether the word has already traveled along this segment. */
  readonly isTraveled: boolean
}

/** The path of the followed word through the whole job. */
export interface Thread {
  readonly segments: readonly ThreadMark[]
  /** The boxes that contain the word now or later, keyed by `jobEndpointKey`. All other boxes are dimmed. */
  readonly boxKeys: ReadonlySet<string>
  readonly reducer: number
}

/** Stroke widths in pixels: per occurrence of the word, the maximum for all occurrences together, and the minimum. */
const THICKNESS = { each: 2.4, all: 16, least: 1.75 } as const

/** Computes the path of a word through the boxes of the figure. */
export function threadOf(picture: JobPicture, layout: JobLayout, word: string): Thread {
  const { splits, maps, reduces, outputs, shape } = picture
  const key = encodeUtf8(word)
  const reducer = reducerForKey(key, shape.partitioner, Math.max(1, reduces.length))
  const isLit = ({ keys }: Word) => keys.includes(word)
  const combined = maps.map(({ partitions }) => valuesIn(partitions?.[reducer]?.data ?? '', key))
  const counts = combined.map(countOf)
  const total = counts.reduce((sum, count) => sum + count, 0)
  const each = Math.min(THICKNESS.each, THICKNESS.all / Math.max(1, total))
  const thickness = (count: number) => Math.max(THICKNESS.least, count * each) * layout.zoom
  const places = new Set([`reduce ${reducer}`, `output ${reducer}`])
  const marks: ThreadMark[] = []
  maps.forEach((map, i) => {
    const split = splits[i]
    const inText = split === undefined ? [] : wordsOfSplit(split, shape.map, layout).filter(isLit)
    const emitted = wordsOfMap(map, layout).filter(isLit)
    const row = partitionRow(map, reducer, layout)
    const isThere = (combined[i] ?? []).length > 0
    if (inText.length > 0 || isThere || emitted.length > 0) places.add(`split ${i}`).add(`map ${i}`)
    if (isThere) places.add(`partition ${i}`)
    const line = throughMap(inText, emitted, boxIn(layout, 'map', i), isThere ? row : undefined, layout)
    if (line !== '') marks.push({ name: `map ${i}`, line, width: thickness(1), isTraveled: true })
  })
  const box = boxIn(layout, 'reduce', reducer)
  const own = reduces[reducer]
  if (box === undefined || own === undefined) return { segments: marks, boxKeys: places, reducer }
  const rowOf = rowsOfReduce(own, layout, word)?.rows.find(({ row }) => row.word === word)
  const mono = layout.fontSizes.mono
  // The lines arrive stacked below each other, centered on the word's row in the reducer.
  let y = rowOf && rowOf.y - mono * 0.33 - thickness(total) / 2
  counts.forEach((count, i) => {
    const row = partitionRow(maps[i], reducer, layout)
    if (count === 0 || row === undefined) return
    const width = thickness(count)
    const end =
      rowOf === undefined || y === undefined
        ? hookOf(box, i, maps.length, layout.zoom)
        : { x: rowOf.x - mono * 0.5 + 5 * layout.zoom, y: y + width / 2 }
    if (y !== undefined) y += width
    const line = curveToSvgPath(shuffleCurve(row, end, layout.zoom))
    marks.push({ name: `shuffle ${i}`, line, width, isTraveled: own.pieces[i] === 'here' })
  })
  const file = outputs[reducer]
  const written = file && rowsOfOutput(file, layout, word)?.rows.find(({ row }) => row[0] === word)
  if (rowOf !== undefined && written !== undefined) {
    const start = { x: rowOf.x + rowOf.width + mono * 0.5, y: rowOf.y - mono * 0.33 }
    const line = level(start, { x: written.x - mono * 0.5, y: written.y - mono * 0.33 })
    marks.push({ name: 'output', line, width: thickness(total), isTraveled: true })
  }
  return { segments: marks, boxKeys: places, reducer }
}

/**
 * Returns the SVG path from each occurrence in the text, under its emitted pair, to the partition that holds the
 * combined pairs.
 */
function throughMap(
  inText: readonly Word[],
  emitted: readonly Word[],
  box: Box | undefined,
  row: Box | undefined,
  { fontSizes, zoom }: JobLayout,
): string {
  if (box === undefined) return ''
  const under = fontSizes.mono * 0.26
  return emitted
    .map((pair, i) => {
      const source = inText[Math.min(i, inText.length - 1)]
      const at = { x: pair.x, y: pair.y + under }
      const come = source === undefined ? '' : level({ x: source.x + source.width, y: source.y + under }, at)
      if (row === undefined) return come
      const right = { x: box.x + box.width - 4 * zoom, y: at.y }
      const end = { x: row.x + 4 * zoom, y: row.y + row.height / 2 }
      return `${come}M${at.x} ${at.y}H${right.x}${level(right, end).replace(/^M[^C]*/, '')}`
    })
    .join('')
}

/** Returns an SVG curve that is horizontal at both ends. */
function level(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`
}
