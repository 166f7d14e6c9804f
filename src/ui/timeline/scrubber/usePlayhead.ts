import { useLayoutEffect } from 'react'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import { currentStepAnimation, onStepAnimation, type StepAnimation } from '../../../store/player/stepAnimation.ts'
import { type CursorPosition, getPlayheadStep } from './playhead.ts'

/** A cursor position together with the axis that maps it to pixels. */
export interface PlayheadPosition extends CursorPosition {
  readonly axis: StepAxis
}

/** Calls `write` with the playhead's x coordinate after every render and on every animation frame, outside React. */
export function usePlayhead(at: PlayheadPosition, write: (x: number) => void): void {
  useLayoutEffect(() => {
    const update = (motion: StepAnimation) => write(at.axis.x(getPlayheadStep(at, motion)))
    update(currentStepAnimation())
    return onStepAnimation(update)
  })
}
