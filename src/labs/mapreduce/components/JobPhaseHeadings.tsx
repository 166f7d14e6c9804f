import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { JOB_TEXT_SIZE } from '../layout/jobLayout.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import styles from './JobPhaseHeadings.module.css'

const BAR_COLORS = { past: TONES.faint.line, now: TONES.strong.line, future: 'var(--sunken)' }

/** The phases as column headings. The current phase is bold, and a click on a heading opens its columns. */
export function JobPhaseHeadings({
  titles,
  onFocus,
}: JobFigureAtStep & { onFocus: ((focus: JobFocus) => void) | undefined }) {
  return titles.map(({ name, x, y, height, bar, tense, focus }) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users find the data of every phase in the table view
    <g key={name} className={styles.title} data-phase={tense} onClick={() => onFocus?.(focus)}>
      <rect {...bar} rx={2} fill={BAR_COLORS[tense]} />
      <FigureText
        x={0}
        y={height / 2}
        transform={`translate(${x} ${y})`}
        size={height}
        {...(tense === 'now' ? { tone: 'strong', weight: 680 } : { tone: 'muted', weight: 500 })}
        text={name}
      />
    </g>
  ))
}

export function ReduceBarrier({ barrier, layout: { top, bottom } }: JobFigureAtStep) {
  if (barrier === undefined) return null
  const { x, label, isOpen } = barrier
  return (
    <g data-barrier={isOpen ? 'open' : 'closed'}>
      <path
        d={`M${x} ${top}V${bottom}`}
        {...paintLine('changed', 4)}
        strokeLinecap="round"
        strokeDasharray={isOpen ? '2 12' : undefined}
      />
      <FigureText {...label} anchor="end" size={JOB_TEXT_SIZE} tone="changed" weight={650} />
    </g>
  )
}
