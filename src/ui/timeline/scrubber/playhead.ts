import { easeInOut } from '../../../scene/graphics/geometry.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { StepAnimation } from '../../../store/player/stepAnimation.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useAnimatedNumber } from '../../hooks/useStepAnimation.ts'

/**
 * While messages are in flight, the playhead is drawn between the current step and the next one, at this fraction of
 * the distance.
 */
const IN_FLIGHT_OFFSET = 0.5
const AT_REST: StepAnimation = { phase: 'rest', progress: 1 }

/** The values that determine where the playhead (the timeline's marker for "now") is drawn between animations. */
export interface PlayheadStepPosition {
  readonly cursor: number
  /** The next step at which playback stops. */
  readonly next: number
  readonly messagesInFlight: boolean
}

export function getPlayheadStepPosition({ cursor, recording, frame }: LoadedRun): PlayheadStepPosition {
  const next = Math.max(cursor + 1, recording.stopAfter(cursor))
  return { cursor, next, messagesInFlight: frame.inFlight.length > 0 }
}

/**
 * Returns the position of the timeline slider's thumb. Below the space-time diagram, it is drawn past the current step
 * while messages are in flight. Without the diagram, and in Key steps mode, it stays exactly on the step's marker.
 */
export function getSliderThumbPosition(opened: LoadedRun, axis: StepAxis, hasDiagram = true): PlayheadPositionOnAxis {
  const position = { axis, ...getPlayheadStepPosition(opened) }
  return hasDiagram && axis.keyStepInterval === undefined ? position : { ...position, messagesInFlight: false }
}

/**
 * Returns the playhead's position as a fractional step number. At rest, it is at the current step, or halfway to the
 * next step if messages are in flight.
 *
 * While messages arrive (`landing`), it moves on to their arrival. While new messages leave (`settingOut`), it moves
 * from the current step to its resting position.
 */
export function getFractionalStepOfPlayhead(
  { cursor, next, messagesInFlight }: PlayheadStepPosition,
  motion: StepAnimation = AT_REST,
): number {
  const idleOffset = messagesInFlight ? IN_FLIGHT_OFFSET * (next - cursor) : 0
  const t = easeInOut(motion.progress)
  if (motion.phase === 'landing')
    return cursor + idleOffset + ((motion.move?.reachedStep ?? next) - cursor - idleOffset) * t
  if (motion.phase === 'changing') return cursor
  if (motion.phase === 'settingOut') return cursor + idleOffset * t
  return cursor + idleOffset
}

/** A cursor position together with the axis that maps it to pixels. */
export interface PlayheadPositionOnAxis extends PlayheadStepPosition {
  readonly axis: StepAxis
}

/** Calls `write` with the playhead's x coordinate after every render and on every animation frame, outside React. */
export function usePlayheadAnimation(at: PlayheadPositionOnAxis, write: (x: number) => void): void {
  useAnimatedNumber((animation) => at.axis.x(getFractionalStepOfPlayhead(at, animation)), write)
}
