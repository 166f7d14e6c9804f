import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import { countMapTasksBeforeBarrier } from '../model/mapTasks.ts'
import styles from './JobPhaseHeadings.module.css'

/** The phases as column headings. The current phase is bold, and a click on a heading opens its columns. */
export function JobPhaseHeadings({ drawing, onFocus }: { drawing: JobFigureAtStep; onFocus(focus: JobFocus): void }) {
  return drawing.titles.map(({ name, x, y, height, bar, tense, focus }) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users find the data of every phase in the table view
    <g key={name} className={styles.title} data-phase={tense} onClick={() => onFocus(focus)}>
      <rect {...bar} rx={2} />
      <text transform={`translate(${x} ${y + height * 0.855})`} fontSize={height}>
        {name}
      </text>
    </g>
  ))
}

/**
 * Draws the barrier in front of reduce when it explains a wait: the reducers are already fetching, or only one of
 * several map tasks is left. If a headline mentions the barrier after the last map task, the line is open.
 */
export function ReduceBarrier({ layout, viewModel: { maps }, titles, subjects }: JobFigureAtStep) {
  const { columns, gap, top, bottom, zoom, fontSizes, focus } = layout
  const heading = titles.find((title) => title.focus === 'shuffle')
  const isInShuffle = focus === 'shuffle'
  const unfinished = countMapTasksBeforeBarrier(maps, isInShuffle)
  const isWaiting = isInShuffle ? unfinished > 0 : unfinished === 1 && maps.length > 2
  if (!heading || !(isInShuffle || focus === 'map') || !(isWaiting || subjects?.hasBarrier)) return null
  const x = isInShuffle ? columns.reduce.x + columns.reduce.width + gap / 2 : columns.reduce.x - 16 * zoom
  const right = x - 8 * zoom
  const space = right - (isInShuffle ? heading.x + heading.width + gap : columns.lanes.x)
  const progress = `${maps.length - unfinished} of ${maps.length} map tasks done`
  const label = [`Barrier: ${progress}`, `Barrier: ${maps.length - unfinished} of ${maps.length} done`, 'Barrier'].find(
    (text) => estimateTextWidth(text, fontSizes.text) * 1.08 <= space,
  )
  return (
    <g className={styles.barrier} data-barrier={unfinished > 0 ? 'closed' : 'open'}>
      <path d={`M${x} ${top}V${bottom}`} strokeWidth={4 * zoom} />
      <text x={right} y={isInShuffle ? heading.y + heading.height * 0.855 : top + 10 * zoom} fontSize={fontSizes.text}>
        {label}
      </text>
    </g>
  )
}
