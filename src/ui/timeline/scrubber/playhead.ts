import { easeInOut } from '../../../scene/graphics/geometry.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { StepAnimation } from '../../../store/player/stepAnimation.ts'
import { useAnimatedNumber } from '../../hooks/useStepAnimation.ts'

/** The values that determine where the playhead (the timeline's marker for "now") is drawn. */
export interface PlayheadPositionOnAxis {
  readonly axis: StepAxis
  readonly cursor: number
}

/** Returns the playhead's position as a fractional step number. While messages arrive, it moves on to their arrival. */
export function getFractionalStepOfPlayhead(
  { cursor }: PlayheadPositionOnAxis,
  { phase, move, progress }: StepAnimation,
): number {
  return phase === 'landing' && move ? cursor + (move.reachedStep - cursor) * easeInOut(progress) : cursor
}

/** Calls `write` with the playhead's x coordinate after every render and on every animation frame, outside React. */
export function usePlayheadAnimation(at: PlayheadPositionOnAxis, write: (x: number) => void): void {
  useAnimatedNumber((animation) => at.axis.x(getFractionalStepOfPlayhead(at, animation)), write)
}
