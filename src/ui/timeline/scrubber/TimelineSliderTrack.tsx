import { memo, useRef } from 'react'
import { clamp, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { PositionedTimelineMilestone } from '../../../scene/timeline/milestoneLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { StepRangeWithViolation } from '../../../scene/timeline/violationRanges.ts'
import type { PlayheadPositionOnAxis } from './playhead.ts'
import { usePlayheadAnimation } from './playhead.ts'
import styles from './TimelineSlider.module.css'

/** The track's height and the radii of its dots and its thumb, in pixels. */
export interface TimelineSliderSizes {
  readonly height: number
  readonly dot: number
  readonly thumb: number
}

interface Props {
  playhead: PlayheadPositionOnAxis
  y: number
  sizes: TimelineSliderSizes
  milestones: readonly PositionedTimelineMilestone[]
  violations: readonly StepRangeWithViolation[]
}

/** Draws the track behind the scrubber's thumb, with its milestones and invariant violations. */
export function TimelineSliderTrack({ playhead, y, sizes, milestones, violations }: Props) {
  const { axis, cursor } = playhead
  const fill = useRef<SVGRectElement>(null)
  usePlayheadAnimation(playhead, (x) => fill.current?.setAttribute('width', clamp(x, 0, axis.width).toFixed(1)))
  const top = y - sizes.height / 2
  const bar = { y: top, height: sizes.height, rx: sizes.height / 2 }
  return (
    <g>
      <rect className={styles.track} {...bar} width={axis.width} />
      <rect ref={fill} className={styles.filled} {...bar} />
      <Violations axis={axis} y={top + sizes.height + 1.5} violations={violations} />
      {milestones.map(({ step, x }) => (
        <rect
          key={step}
          className={styles.dot}
          data-tense={step <= cursor ? 'past' : 'future'}
          data-step={step}
          // A dot that nearly touches the thumb would look like a second thumb.
          opacity={Math.abs(x - axis.x(cursor)) < 2.4 * sizes.thumb ? 0 : undefined}
          {...rectCenteredAt({ x, y }, 2 * sizes.dot)}
          rx={sizes.dot}
        />
      ))}
    </g>
  )
}

type ViolationsProps = Pick<Props, 'y' | 'violations'> & { axis: StepAxis }

const Violations = memo(function Violations({ axis, y, violations }: ViolationsProps) {
  // A violating state lasts until the next step, so its marker extends to that step.
  return violations.map(({ from, to }) => (
    <rect
      key={from}
      data-violation={from}
      x={axis.x(from)}
      y={y + 1}
      width={Math.max(4, Math.min(axis.width, axis.x(to + 1)) - axis.x(from))}
      height={2}
      fill="var(--fail)"
    />
  ))
})
