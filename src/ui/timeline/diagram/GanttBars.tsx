import { type ReactNode, useId } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { GanttBarShape } from '../../../scene/timeline/gantt.ts'
import type { PlayheadPositionOnAxis } from '../scrubber/playhead.ts'
import styles from './GanttBars.module.css'
import { PlayheadClipPath } from './PlayheadClipPath.tsx'

/** A bar that is narrower than this many pixels has no space for a label. */
const MIN_LABELED_WIDTH = 16
const FONT_SIZE = 13

interface GanttBarsProps {
  bars: readonly GanttBarShape[]
  playhead: PlayheadPositionOnAxis
  /** Content that is drawn above the bars and below their labels. */
  children?: ReactNode
}

/** Draws the work on each lane as bars: filled up to the playhead and pale after it. */
export function GanttBars({ bars, playhead, children }: GanttBarsProps) {
  const clip = useId()
  const renderBars = (when: 'past' | 'future') =>
    bars.map(({ x1, x2, y, height, tone, id, address }) => (
      <rect
        key={id}
        className={`${styles.bar} ${styles[tone]} ${styles[when]}`}
        data-bar={when === 'past' ? id : undefined}
        data-lane-of={address}
        data-tone={tone}
        x={x1}
        y={y}
        width={x2 - x1}
        height={height}
        rx={Math.min(3, height / 3)}
      />
    ))

  return (
    <g>
      <PlayheadClipPath id={clip} playhead={playhead} height={500} />
      {renderBars('future')}
      <g clipPath={`url(#${clip})`}>{renderBars('past')}</g>
      {children}
      {bars.map((bar) => (
        <BarLabel key={bar.id} bar={bar} />
      ))}
    </g>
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
