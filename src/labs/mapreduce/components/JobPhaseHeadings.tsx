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

/** The thin line leads from the label to the gates, which are solid while their reducers wait. */
export function ReduceBarrier({ barrier, layout }: JobFigureAtStep) {
  if (barrier === undefined) return null
  const { x, label, gates, isOpen } = barrier
  return (
    <g data-barrier={isOpen ? 'open' : 'closed'} pointerEvents="none">
      <path d={`M${x} ${label.y - 8}V${layout.top}`} {...paintLine('changed', 1.25)} />
      {gates.map((gate, i) => (
        <path
          key={i}
          d={`M${x} ${gate.y + 2}v${gate.height - 4}`}
          {...paintLine('changed', 5)}
          strokeLinecap="round"
          strokeDasharray={gate.isOpen ? '1 12' : undefined}
        />
      ))}
      <FigureText {...label} anchor="end" size={JOB_TEXT_SIZE} tone="changed" weight={650} />
    </g>
  )
}
