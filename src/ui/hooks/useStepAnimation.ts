import { useLayoutEffect } from 'react'
import { currentStepAnimation, onStepAnimation, type StepAnimation } from '../../store/player/stepAnimation.ts'

/**
 * Calls `draw` after every render and on every frame of a step's animation. `draw` must change the DOM itself, because
 * a React render on every animation frame would be too slow.
 */
export function useStepAnimation(draw: (animation: StepAnimation) => void): void {
  useLayoutEffect(() => {
    draw(currentStepAnimation())
    return onStepAnimation(draw)
  })
}
