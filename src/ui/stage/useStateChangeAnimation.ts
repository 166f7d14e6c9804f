import { easeInOut } from '../../scene/graphics/geometry.ts'
import { useAnimatedNumber } from '../hooks/useStepAnimation.ts'

/**
 * Calls `write` on every animation frame, outside React, with the progress (0 to 1) of the step's state change. Passes
 * 1 when no change is being animated.
 */
export function useStateChangeAnimation(write: (t: number) => void): void {
  useAnimatedNumber(({ phase, progress }) => (phase === 'changing' ? easeInOut(progress) : 1), write)
}
