import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import styles from './JobPhaseHeadings.module.css'

/** The phases as column headings. The current phase is bold, and a click on a heading opens its columns. */
export function JobPhaseHeadings({ drawing, onFocus }: { drawing: JobFigureAtStep; onFocus(focus: JobFocus): void }) {
  return drawing.titles.map(({ name, x, y, height, bar, tense, focus }) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users find the data of every phase in the table view
    <g key={name} className={styles.title} data-phase={tense} onClick={() => onFocus(focus)}>
      <rect {...bar} rx={2} />
      <text x={x} y={y + height * 0.855} fontSize={height}>
        {name}
      </text>
    </g>
  ))
}

/** Draws the barrier while the reducers are already fetching, but reduce must still wait for a map task. */
export function ReduceBarrier({ layout, viewModel, titles }: JobFigureAtStep) {
  const { columns, gap, top, bottom, zoom, fontSizes } = layout
  const shuffle = titles.find(({ focus }) => focus === 'shuffle')
  if (layout.focus !== 'shuffle' || !shuffle || viewModel.maps.every(({ status }) => status === 'done')) return null
  const x = columns.reduce.x + columns.reduce.width + gap / 2
  const hasSpace = x - shuffle.x - shuffle.width > 190 * zoom
  return (
    <g className={styles.barrier} data-barrier>
      <path d={`M${x} ${top}V${bottom}`} strokeWidth={4 * zoom} />
      <text x={x - gap / 2} y={shuffle.y + shuffle.height * 0.855} fontSize={fontSizes.text}>
        {hasSpace ? 'Barrier: reduce must wait' : 'Barrier'}
      </text>
    </g>
  )
}
