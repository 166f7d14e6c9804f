import { useEffect, useState } from 'react'
import { usePrefersReducedMotion } from './usePrefersReducedMotion.ts'

/** Equals the design token `--t-move`. */
const DURATION_ms = 420

/** Returns a number that slides to each new `target`. The component renders on every frame of the slide. */
export function useSlidingNumber(target: number): number {
  const isStill = usePrefersReducedMotion()
  const [value, setValue] = useState(target)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a slide starts only when the target changes
  useEffect(() => {
    if (isStill || value === target) return setValue(target)
    const start = performance.now()
    let frame = requestAnimationFrame(function slide() {
      const remaining = Math.max(0, 1 - (performance.now() - start) / DURATION_ms)
      setValue(target + (value - target) * remaining ** 3)
      if (remaining > 0) frame = requestAnimationFrame(slide)
    })
    return () => cancelAnimationFrame(frame)
  }, [target, isStill])
  return isStill ? target : value
}
