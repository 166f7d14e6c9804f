import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { PastNowOrFuture } from '../../../scene/timeline/spaceTimeLayout.ts'
import { JOB_DISPLAY_PHASES, type JobDisplayPhase } from '../model/jobPhase.ts'
import type { HorizontalExtent, JobLayout } from './jobLayout.ts'
import { JOB_COLUMN_GROUP_TITLES } from './jobLayout.ts'

/** The heading of a column. The box encloses its text. */
export interface JobColumnHeading extends PixelRect {
  readonly name: string
  /** The extent of the arrow-shaped band behind the text. */
  readonly band: HorizontalExtent
  readonly tense: PastNowOrFuture
}

export function columnHeadingFontSize({ zoom, fontSizes }: JobLayout): number {
  return clamp(fontSizes.text * 1.05, 13, 15 * zoom)
}

/** A column heading: its text, the first job phase during which it is highlighted, and its left edge. */
type Heading = readonly [name: string, phase: JobDisplayPhase, x: number]

function headingsOf(layout: JobLayout, combiner: boolean, isWriting: boolean): readonly Heading[] {
  const { columns, margin, scale, part, usesTextRows, zoom } = layout
  if (usesTextRows) return [[JOB_COLUMN_GROUP_TITLES[part ?? 'map'], 'input', margin]]
  const reduce = columns.reduce.x
  const allMaps: Heading = ['Map', 'input', columns.split.x]
  if (scale === 'tiles') return layout.isMapOnly ? [allMaps] : [allMaps, ['Reduce', 'shuffle', reduce]]
  const input: Heading = ['Input', 'input', columns.split.x]
  const output: Heading = ['Output', 'output', columns.output.x]
  const map: Heading = [isWriting ? 'Replicas' : 'Map', 'map', columns.map.x]
  if (layout.isMapOnly) return [input, map, output]
  if (isWriting) return [input, map, ['Reduce', 'reduce', reduce], output]
  // The shuffle has only a narrow gap between two columns. To fit the word "Shuffle", its heading extends this far into
  // both columns.
  const overlap = 10 * zoom
  return [
    input,
    map,
    [combiner ? 'Combine' : 'Partition', 'combine', columns.partition.x],
    ['Shuffle', 'shuffle', columns.partition.x + columns.partition.width - overlap],
    ['Reduce', 'reduce', reduce + overlap],
    output,
  ]
}

/**
 * Lays out the column headings. While the input is being written to HDFS, the figure shows block replicas in place of
 * the map tasks, so the heading there is "Replicas".
 */
export function layOutColumnHeadings(
  layout: JobLayout,
  combiner: boolean,
  isWriting: boolean,
  now: JobDisplayPhase,
): JobColumnHeading[] {
  const { columns, titleY, zoom, right, usesTextRows } = layout
  const fontSize = columnHeadingFontSize(layout)
  const headings = headingsOf(layout, combiner, isWriting)
  const current = headings.findLastIndex(
    ([, phase]) => JOB_DISPLAY_PHASES.indexOf(phase) <= JOB_DISPLAY_PHASES.indexOf(now),
  )
  const end = usesTextRows ? right : columns.output.x + columns.output.width
  return headings.map(([name, , x], i) => {
    const next = headings[i + 1]?.[2]
    const band = { x, width: (next === undefined ? end : next + 3 * zoom) - x }
    const width = estimateTextWidth(name, fontSize)
    return {
      name,
      band,
      tense: i < current ? 'past' : i === current ? 'now' : 'future',
      x: x + (band.width - width) / 2,
      y: titleY - fontSize * 0.75,
      width,
      height: fontSize,
    }
  })
}
