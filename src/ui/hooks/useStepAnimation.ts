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

/**
 * Like `useStepAnimation`, but skips the frames in which `select` returns the same number as before. Writing an
 * unchanged SVG attribute would still make the browser lay out and paint the shape again.
 */
export function useAnimatedNumber(select: (animation: StepAnimation) => number, draw: (value: number) => void): void {
  useLayoutEffect(() => {
    let drawn = select(currentStepAnimation())
    draw(drawn)
    return onStepAnimation((animation) => {
      const value = select(animation)
      if (value !== drawn) draw(value)
      drawn = value
    })
  })
}
