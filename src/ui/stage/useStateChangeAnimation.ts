import { useLayoutEffect } from 'react'
import { easeInOut } from '../../scene/graphics/geometry.ts'
import { currentStepAnimation, onStepAnimation, type StepAnimation } from '../../store/player/stepAnimation.ts'

/**
 * Calls `write` on every animation frame, outside React, with the progress (0 to 1) of the step's state change. Passes
 * 1 when no change is being animated.
 */
export function useStateChangeAnimation(write: (t: number) => void): void {
  useLayoutEffect(() => {
    const update = ({ phase, progress }: StepAnimation) => write(phase === 'changing' ? easeInOut(progress) : 1)
    update(currentStepAnimation())
    return onStepAnimation(update)
  })
}
