import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { PastNowOrFuture } from '../../../scene/timeline/spaceTimeLayout.ts'
import { JOB_DISPLAY_PHASES, type JobDisplayPhase, type JobFocus } from '../model/jobPhase.ts'
import { countMapTasksBeforeBarrier, type MapTaskViewModel } from '../model/mapTasks.ts'
import type { JobColumn } from './columnWidths.ts'
import type { JobLayout } from './jobLayout.ts'

/** The heading of a phase. The box encloses its text. */
export interface JobColumnHeading extends PixelRect {
  readonly name: string
  /** The line under the text, which spans the phase's columns. */
  readonly bar: PixelRect
  readonly tense: PastNowOrFuture
  /** The focus that opens the phase's columns. */
  readonly focus: JobFocus
}

type Heading = readonly [name: string, phase: JobDisplayPhase, focus: JobFocus, columns: readonly JobColumn[]]

function headingsOf({ focus, scale }: JobLayout, combiner: boolean, isWriting: boolean): readonly Heading[] {
  // While the shuffle is open, it includes the boxes at both ends of its lanes.
  const isShuffleOpen = focus === 'shuffle' && scale === 'boxes'
  return [
    ['Input', 'input', 'input', ['split']],
    [isWriting ? 'Replicas' : 'Map', 'map', 'map', ['map']],
    [combiner ? 'Combine' : 'Partition', 'combine', 'map', [isShuffleOpen ? 'combined' : 'partition']],
    ['Shuffle', 'shuffle', 'shuffle', isShuffleOpen ? ['partition', 'lanes', 'reduce'] : ['lanes']],
    ['Reduce', 'reduce', 'output', isShuffleOpen ? ['result'] : ['reduce', 'result']],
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

/**
 * Returns the barrier in front of reduce when it explains a wait: the reducers are already fetching, or only one of
 * several map tasks is left. If a key step is about the barrier after the last map task, the line is open.
 */
export function layOutReduceBarrier(
  layout: JobLayout,
  titles: readonly JobColumnHeading[],
  maps: readonly MapTaskViewModel[],
  isSubject: boolean,
) {
  const { columns, gap, top, focus } = layout
  const heading = titles.find((title) => title.focus === 'shuffle')
  const isInShuffle = focus === 'shuffle'
  const unfinished = countMapTasksBeforeBarrier(maps, isInShuffle)
  const isWaiting = isInShuffle ? unfinished > 0 : unfinished === 1 && maps.length > 2
  if (layout.scale === 'tiles' || !heading || !(isInShuffle || focus === 'map') || !(isWaiting || isSubject))
    return undefined
  const x = isInShuffle ? columns.reduce.x + columns.reduce.width + gap / 2 : columns.reduce.x - 16
  const progress = `Barrier: ${maps.length - unfinished} of ${maps.length}`
  const label = {
    x: x - 8,
    y: isInShuffle ? heading.y + heading.height * 0.855 - 4.5 : top + 5.5,
    // Bold text is wider than its estimate.
    width: (x - 8 - (isInShuffle ? heading.x + heading.width + gap : columns.lanes.x)) / 1.08,
    text: [`${progress} map tasks done`, `${progress} done`, 'Barrier'],
  }
  return { x, label, isOpen: unfinished === 0 }
}
