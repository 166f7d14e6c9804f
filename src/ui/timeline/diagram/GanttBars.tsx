import { type ReactNode, useId, useRef } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { GanttBarShape } from '../../../scene/timeline/gantt.ts'
import type { PlayheadPosition } from '../scrubber/playhead.ts'
import { usePlayheadAnimation } from '../scrubber/playhead.ts'
import styles from './GanttBars.module.css'

/** Narrower bars have no space for a label. In pixels. */
const MIN_LABELED_WIDTH = 16
const FONT_SIZE = 13

interface GanttBarsProps {
  bars: readonly GanttBarShape[]
  playhead: PlayheadPosition
  /** Content that is drawn above the bars and below their labels. */
  children?: ReactNode
}

/** Draws the work on each lane as bars: filled up to the playhead and pale after it. */
export function GanttBars({ bars, playhead, children }: GanttBarsProps) {
  const clip = useId()
  const covered = useRef<SVGRectElement>(null)
  usePlayheadAnimation(playhead, (x) => covered.current?.setAttribute('width', String(Math.max(0, x + 400))))
  return (
    <g>
      <clipPath id={clip}>
        <rect ref={covered} x={-400} y={-50} height={500} />
      </clipPath>
      {bars.map((bar) => (
        <Bar key={bar.id} bar={bar} when="future" />
      ))}
      <g clipPath={`url(#${clip})`}>
        {bars.map((bar) => (
          <Bar key={bar.id} bar={bar} when="past" />
        ))}
      </g>
      {children}
      {bars.map((bar) => (
        <BarLabel key={bar.id} bar={bar} />
      ))}
    </g>
  )
}

function Bar({ bar, when }: { bar: GanttBarShape; when: 'past' | 'future' }) {
  const { x1, x2, y, height, tone, id } = bar
  return (
    <rect
      className={`${styles.bar} ${styles[tone]} ${styles[when]}`}
      data-bar={when === 'past' ? id : undefined}
      data-lane-of={bar.address}
      data-tone={tone}
      x={x1}
      y={y}
      width={x2 - x1}
      height={height}
      rx={Math.min(3, height / 3)}
    />
  )
}

function BarLabel({ bar: { x1, x2, y, height, label, shortLabels } }: { bar: GanttBarShape }) {
  const width = x2 - x1
  if (width < MIN_LABELED_WIDTH || height < 9) return null
  // The first word of a label is the task's name, so it is the default short label.
  const labels = [label, ...(shortLabels ?? label.split(/[ ,]/, 1))]
  const text = labels.find((candidate) => estimateTextWidth(candidate, FONT_SIZE) <= width - 6) ?? labels.at(-1) ?? ''
  if (estimateTextWidth(text, FONT_SIZE) > width + 3) return null
  return (
    <text className={styles.label} x={x1 + 5} y={y + height / 2}>
      {text}
    </text>
  )
}
