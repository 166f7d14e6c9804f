import { useEffect, useRef, useState } from 'react'
import { usePrefersReducedMotion } from './usePrefersReducedMotion.ts'

/** Equals the design token `--t-move`. */
const DURATION_ms = 420

/** Returns a number that slides to each new `target`. The component renders on every frame of the slide. */
export function useSlidingNumber(target: number): number {
  const isStill = usePrefersReducedMotion()
  const [value, setValue] = useState(target)
  const reached = useRef(target)
  useEffect(() => {
    const from = reached.current
    if (isStill || from === target) return
    const start = performance.now()
    let frame = requestAnimationFrame(function slide() {
      const remaining = Math.max(0, 1 - (performance.now() - start) / DURATION_ms)
      reached.current = target + (from - target) * remaining ** 3
      setValue(reached.current)
      if (remaining > 0) frame = requestAnimationFrame(slide)
    })
    return () => cancelAnimationFrame(frame)
  }, [target, isStill])
  return isStill ? target : value
}
