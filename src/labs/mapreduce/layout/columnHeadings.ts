import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { JOB_DISPLAY_PHASES, type JobDisplayPhase, type JobFocus } from '../model/jobPhase.ts'
import type { JobColumn } from './columnWidths.ts'
import type { JobLayout } from './jobLayout.ts'

/** The heading of a phase. The box encloses its text. */
export interface JobColumnHeading extends PixelRect {
  readonly name: string
  /** The line under the text, which spans the phase's columns. */
  readonly bar: PixelRect
  readonly tense: 'past' | 'now' | 'future'
  /** The focus that opens the phase's columns. */
  readonly focus: JobFocus
}

type Heading = readonly [name: string, phase: JobDisplayPhase, focus: JobFocus, columns: readonly JobColumn[]]

function headingsOf({ focus, scale, columns }: JobLayout, combiner: boolean, isWriting: boolean): readonly Heading[] {
  // While the shuffle is open, it includes the boxes at both ends of its lanes.
  const isShuffleOpen = focus === 'shuffle' && scale === 'boxes'
  // Until reduce runs, a reducer's box only collects pairs. So the barrier lies between these two headings.
  const isFetching = isShuffleOpen || (focus !== 'output' && (scale === 'boxes' || columns.result.width > 0))
  return [
    ['Input', 'input', 'input', ['split']],
    [isWriting ? 'Replicas' : 'Map', 'map', 'map', ['map']],
    [combiner ? 'Combine' : 'Partition', 'combine', 'map', [isShuffleOpen ? 'combined' : 'partition']],
    [
      'Shuffle',
      'shuffle',
      'shuffle',
      isShuffleOpen ? ['partition', 'lanes', 'reduce'] : isFetching ? ['lanes', 'reduce'] : ['lanes'],
    ],
    ['Reduce', 'reduce', 'output', isFetching ? ['result'] : ['reduce', 'result']],
    ['Output', 'output', 'output', ['output']],
  ]
}

/**
 * Lays out the headings of the visible columns. While the input is being written to HDFS, the figure shows block
 * replicas in place of the map tasks, so the heading there is "Replicas".
 */
export function layOutColumnHeadings(
  layout: JobLayout,
  combiner: boolean,
  isWriting: boolean,
  now: JobDisplayPhase,
): JobColumnHeading[] {
  const { headings } = layout
  const visible = headingsOf(layout, combiner, isWriting).flatMap(([name, phase, focus, columns]) => {
    const extents = columns.map((column) => layout.columns[column]).filter(({ width }) => width > 0)
    const [first, last] = [extents[0], extents.at(-1)]
    return first && last ? { name, phase, focus, x: first.x, width: last.x + last.width - first.x } : []
  })
  const current = visible.findLastIndex(
    ({ phase }) => JOB_DISPLAY_PHASES.indexOf(phase) <= JOB_DISPLAY_PHASES.indexOf(now),
  )
  return visible.map(({ name, focus, x, width }, i) => {
    const isLarge = i === current && width >= 120
    const fontSize = isLarge ? 17 : 14
    const textWidth = estimateTextWidth(name, fontSize)
    const barY = headings.y + headings.height - 2
    return {
      name,
      focus,
      tense: i < current ? 'past' : i === current ? 'now' : 'future',
      bar: { x, y: barY, width, height: i === current ? 4 : 3 },
      x: isLarge ? x + (width - textWidth) / 2 : x,
      y: barY - Math.min(17, headings.height / 2) - fontSize / 2,
      width: textWidth,
      height: fontSize,
    }
  })
}
