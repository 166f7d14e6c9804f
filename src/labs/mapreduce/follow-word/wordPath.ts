import { sum } from 'd3-array'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { reducerForKey } from '../../../protocols/mapreduce/data/partitioners.ts'
import { curveToSvgPath, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { findJobFigureBox, type JobLayout } from '../layout/jobLayout.ts'
import { layOutOutputRows, layOutReducerRows } from '../layout/keyRows.ts'
import { curveFromPartitionToReducer, shuffleLineEndAtReducer } from '../layout/messageCurves.ts'
import { findPartitionRowBox } from '../layout/partitionRows.ts'
import { layOutEmittedPairs, layOutInputSplitText, type PositionedWordOrPair } from '../layout/text/boxText.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { reducerRowContainsKey } from '../model/reduceTasks.ts'
import { countOccurrencesFromValues } from './countOccurrencesFromValues.ts'
import { findValuesForKey } from './wordEvents.ts'

/** One segment of the followed word's path through the job. */
interface WordPathSegment {
  /** The part of the job that the segment covers: `map 0`, `shuffle 0` or `output`. */
  readonly name: string
  /** The `d` attribute of the SVG path. */
  readonly line: string
  readonly width: number
  /** Whether the word has already traveled along this segment. */
  readonly isTraveled: boolean
}

/** The path of the followed word through the whole job. */
interface FollowedWordPath {
  readonly segments: readonly WordPathSegment[]
  /** The boxes that contain the word now or later, with names such as `map 0`. All other boxes are dimmed. */
  readonly boxKeys: ReadonlySet<string>
  readonly reducer: number
}

/**
 * Line widths in pixels. A line gets `perOccurrence` for each occurrence of the word, but at least `min`. For a
 * frequent word, the widths are scaled down so that they add up to `maxTotal`.
 */
const THICKNESS = { perOccurrence: 2.4, maxTotal: 16, min: 1.75 } as const

/** Computes the path of a word through the boxes of the figure. */
export function layOutFollowedWordPath(viewModel: JobViewModel, layout: JobLayout, word: string): FollowedWordPath {
  const { splits, maps, reduces, outputs, shape } = viewModel
  const key = encodeUtf8(word)
  const reducer = findReducerOfWord(viewModel, word)
  const hasWord = ({ keys }: PositionedWordOrPair) => keys.includes(word)
  const counts = maps.map(({ partitions }) =>
    countOccurrencesFromValues(findValuesForKey(partitions?.[reducer]?.data ?? '', key)),
  )
  const total = sum(counts)
  const each = Math.min(THICKNESS.perOccurrence, THICKNESS.maxTotal / Math.max(1, total))
  const thickness = (count: number) => Math.max(THICKNESS.min, count * each) * layout.zoom
  const boxKeys = new Set([`reduce ${reducer}`, `output ${reducer}`])
  const segments: WordPathSegment[] = []
  maps.forEach((map, i) => {
    const split = splits[i]
    // A prerecorded Hadoop Streaming job does not say which input line produced a pair, so its path skips the input
    // text.
    const inText =
      split === undefined || shape.recorded ? [] : layOutInputSplitText(split, shape.map, layout).filter(hasWord)
    const emitted = layOutEmittedPairs(map, layout).filter(hasWord)
    const row = findPartitionRowBox(map, reducer, layout)
    const isThere = counts[i] !== 0
    if (inText.length > 0 || isThere || emitted.length > 0) boxKeys.add(`split ${i}`).add(`map ${i}`)
    if (reduces.length === 0 && emitted.length > 0) boxKeys.add(`output ${i}`)
    if (isThere) boxKeys.add(`partition ${i}`)
    const line = pathThroughMap(inText, emitted, findJobFigureBox(layout, 'map', i), isThere ? row : undefined, layout)
    if (line !== '') segments.push({ name: `map ${i}`, line, width: thickness(1), isTraveled: true })
  })
  const box = findJobFigureBox(layout, 'reduce', reducer)
  const own = reduces[reducer]
  if (box === undefined || own === undefined) return { segments, boxKeys, reducer }
  const reducerRows = layOutReducerRows(own, layout, word)?.rows ?? []
  const rowOf = reducerRows.find(({ row }) => reducerRowContainsKey(row, word))
  const {
    zoom,
    fontSizes: { mono },
  } = layout
  // At the reducer, the ends of the lines from the map tasks are stacked vertically, centered on the word's row.
  let offset = -mono * 0.33 - thickness(total) / 2
  counts.forEach((count, i) => {
    const row = findPartitionRowBox(maps[i], reducer, layout)
    if (count === 0 || row === undefined) return
    const width = thickness(count)
    const end = rowOf
      ? { x: rowOf.x - mono * 0.5 + 5 * zoom, y: rowOf.y + offset + width / 2 }
      : shuffleLineEndAtReducer(box, i, maps.length, zoom)
    offset += width
    const line = curveToSvgPath(curveFromPartitionToReducer(row, end, zoom))
    segments.push({ name: `shuffle ${i}`, line, width, isTraveled: own.pieces[i] === 'here' })
  })
  const file = outputs[reducer]
  const lines = (file && layOutOutputRows(file, layout, word)?.rows) ?? []
  // Draw a curve from the reducer to each output line that has the word as its key, or that reduce computed from the
  // word's values.
  let firstLine = 0
  const line = own.rows
    .flatMap((row) => {
      const output = file?.pairs.slice(firstLine, firstLine + (row.outputLines ?? 0)) ?? []
      firstLine += row.outputLines ?? 0
      const from = reducerRows.find((placed) => placed.row === row)
      if (from === undefined || !reducerRowContainsKey(row, word)) return []
      const isInput = row.word === word || row.equalWords?.includes(word) === true
      const start = { x: from.x + from.width + mono * 0.5, y: from.y - mono * 0.33 }
      return lines
        .filter(({ row: pair }) => output.includes(pair) && (isInput || pair[0] === word))
        .map(({ x, y }) => horizontalCurve(start, { x: x - mono * 0.5, y: y - mono * 0.33 }))
    })
    .join('')
  if (line !== '') segments.push({ name: 'output', line, width: thickness(total), isTraveled: true })
  return { segments, boxKeys, reducer }
}

/**
 * Returns the reducer that receives or emits a word, or -1 if that is not known yet. It searches the tasks' data before
 * it asks the partitioner, because a job can have its own partition function, and its reduce function can emit new
 * keys.
 */
function findReducerOfWord({ maps, reduces, outputs, shape }: JobViewModel, word: string): number {
  const key = encodeUtf8(word)
  const hasKey = ({ data }: { readonly data: string }) => findValuesForKey(data, key).length > 0
  for (const { partitions = [] } of maps) if (partitions.some(hasKey)) return partitions.findIndex(hasKey)
  const emitter = reduces.findIndex(({ rows }) => rows.some((row) => reducerRowContainsKey(row, word)))
  if (emitter < 0 && shape.recorded) return outputs.findIndex(({ pairs }) => pairs.some(([other]) => other === word))
  if (emitter >= 0 || shape.own !== undefined) return emitter
  return reducerForKey(key, shape.partitioner, Math.max(1, reduces.length))
}

/**
 * Returns the SVG path of the followed word through one map task. From each occurrence in the input text, a line leads
 * to the emitted pair, underlines it, and continues to the task's output partition.
 */
function pathThroughMap(
  inText: readonly PositionedWordOrPair[],
  emitted: readonly PositionedWordOrPair[],
  box: PixelRect | undefined,
  row: PixelRect | undefined,
  { fontSizes, zoom }: JobLayout,
): string {
  if (box === undefined) return ''
  const under = fontSizes.mono * 0.26
  return emitted
    .map((pair, i) => {
      const source = inText[Math.min(i, inText.length - 1)]
      const at = { x: pair.x, y: pair.y + under }
      const come = source === undefined ? '' : horizontalCurve({ x: source.x + source.width, y: source.y + under }, at)
      if (row === undefined) return come
      const right = { x: box.x + box.width - 4 * zoom, y: at.y }
      const end = { x: row.x + 4 * zoom, y: row.y + row.height / 2 }
      return `${come}M${at.x} ${at.y}H${right.x}${horizontalCurve(right, end).replace(/^M[^C]*/, '')}`
    })
    .join('')
}

/** Returns an SVG curve that is horizontal at both ends. */
function horizontalCurve(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`
}
