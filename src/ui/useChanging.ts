import { useLayoutEffect } from 'react'
import { easeTravel } from '../scene/geometry.ts'
import { currentMotion, type Motion, onMotion } from '../store/motion.ts'

/**
 * Calls `write` on every animation frame, outside React, with the progress (0 to 1) of the step's state change. Passes
 * 1 when no change is being animated.
 */
export function useChanging(write: (t: number) => void): void {
  useLayoutEffect(() => {
    const place = ({ phase, progress }: Motion) => write(phase === 'changing' ? easeTravel(progress) : 1)
    place(currentMotion())
    return onMotion(place)
  })
}
