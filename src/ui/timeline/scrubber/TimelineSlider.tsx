import { GitBranch } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { BranchForkPoint } from '../../../scene/timeline/forks.ts'
import type { PositionedTimelineMilestone } from '../../../scene/timeline/milestoneLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { StepRangeWithViolation } from '../../../scene/timeline/violationRanges.ts'
import { useOpenedStep } from '../../../store/player/openedStep.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { currentStepAnimation } from '../../../store/player/stepAnimation.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'
import { AccessibleTimelineSlider } from './AccessibleTimelineSlider.tsx'
import { getFractionalStepOfPlayhead, usePlayheadAnimation } from './playhead.ts'
import styles from './TimelineSlider.module.css'
import { type TimelineSliderSizes, TimelineSliderTrack } from './TimelineSliderTrack.tsx'
import { useTimelineSliderDrag } from './useTimelineSliderDrag.ts'

const FAULT_KINDS: ReadonlySet<string | undefined> = new Set(['crash', 'drop', 'partition'])

/** The vertical positions of the scrubber's parts, in pixels from the top of the drawing. */
interface TimelineSliderRows {
  readonly trackY: number
  /** The top of the area that receives pointer events. */
  readonly dragAreaTop: number
}

interface TimelineSliderProps {
  opened: LoadedRun
  axis: StepAxis
  rows: TimelineSliderRows
  sizes: TimelineSliderSizes
  milestones: readonly PositionedTimelineMilestone[]
  forks: readonly BranchForkPoint[]
  violations: readonly StepRangeWithViolation[]
  /** The element whose left edge is the start of the axis. */
  origin: HtmlElementRef
  onDragging: (on: boolean) => void
  children?: ReactNode
  surface?: ReactNode
}

/**
 * A track with a draggable thumb and milestones. `children` is drawn behind the playhead on the same axis, and
 * `surface` is placed on top of the drawing.
 */
export function TimelineSlider(props: TimelineSliderProps) {
  const { opened, axis, rows, sizes, milestones, forks, violations, origin, onDragging, children, surface } = props
  const { cursor } = opened
  const { seek } = usePlayer.getState()
  const { trackY } = rows
  const thumb = useRef<SVGGElement>(null)
  const numberOf = (step: number) => formatStepNumber(opened.recording, step)
  const playhead = { axis, cursor }
  usePlayheadAnimation(playhead, (x) => thumb.current?.setAttribute('transform', `translate(${x.toFixed(1)} 0)`))
  const thumbX = axis.x(getFractionalStepOfPlayhead(playhead, currentStepAnimation()))
  // A key step's label names the phase that leads up to the key step.
  const openedKeyStep = useOpenedStep((step) => step?.keyStep)
  const phaseEnd =
    openedKeyStep ?? (axis.keyStepInterval === undefined ? cursor : milestones.find(({ step }) => step >= cursor)?.step)
  const drag = useTimelineSliderDrag(origin, axis, cursor, thumbX, onDragging)
  return (
    <>
      <AccessibleTimelineSlider opened={opened} />
      <svg className={styles.drawing} width="100%" height="100%" aria-hidden="true">
        <TimelineSliderTrack
          playhead={playhead}
          y={trackY}
          sizes={sizes}
          milestones={milestones}
          violations={violations}
        />
        {children}
        <g ref={thumb} className={styles.playhead}>
          <circle className={styles.focus} cy={trackY} r={sizes.thumb + 4} />
          <circle className={styles.thumb} cy={trackY} r={sizes.thumb} strokeWidth={sizes.thumb * 0.3} />
        </g>
      </svg>
      {surface}
      <div className={styles.dragArea} style={{ top: rows.dragAreaTop }} data-scrubber {...drag} />
      {milestones.map(({ step, text, labelX, labelWidth }) =>
        labelX === undefined ? null : (
          <button
            type="button"
            key={step}
            className={styles.milestone}
            dir="auto"
            style={{ left: labelX, width: labelWidth, top: trackY + 11 }}
            data-milestone={step}
            data-fault={FAULT_KINDS.has(opened.recording.step(step)?.kind) || undefined}
            data-current-phase={step === phaseEnd || undefined}
            data-tense={step <= cursor ? 'past' : 'future'}
            aria-current={step === cursor ? 'step' : undefined}
            title={`Go to “${text}”`}
            onClick={() => seek(step)}
          >
            {text}
          </button>
        ),
      )}
      {forks.map(({ step, branches }) => (
        <button
          type="button"
          key={step}
          className={styles.fork}
          style={{ left: axis.x(step), top: trackY - 27 }}
          data-fork={step}
          aria-label={`Go to step ${numberOf(step)}: ${describeFork(branches)}`}
          title={`Step ${numberOf(step)}: ${describeFork(branches)}`}
          onClick={() => seek(step)}
        >
          <GitBranch size={12} strokeWidth={2.2} />
        </button>
      ))}
    </>
  )
}

function describeFork(branches: readonly number[]): string {
  const names = branches.map((id) => id + 1)
  return names.length === 1 ? `run ${names[0]} starts here` : `runs ${names.join(', ')} start here`
}
