import { useLayoutEffect } from 'react'
import type { StepAxis } from '../../scene/stepAxis.ts'
import { currentStepAnimation, onStepAnimation, type StepAnimation } from '../../store/motion.ts'
import { type CursorPlace, playheadStep } from './playhead.ts'

/** A cursor position together with the axis that maps it to pixels. */
export interface PlayheadPlace extends CursorPlace {
  readonly axis: StepAxis
}

/** Calls `write` with the playhead's x coordinate after every render and on every animation frame, outside React. */
export function usePlayhead(at: PlayheadPlace, write: (x: number) => void): void {
  useLayoutEffect(() => {
    const place = (motion: StepAnimation) => write(at.axis.x(playheadStep(at, motion)))
    place(currentStepAnimation())
    return onStepAnimation(place)
  })
}
