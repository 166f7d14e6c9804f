import { useEffect, useEffectEvent, useState } from 'react'

/**
 * Calls `advance` at a fixed interval while playing, until it returns false. For pages that do not show a run; runs use
 * the player store.
 */
export function useAutoplay(
  interval_ms: number,
  advance: () => boolean,
): readonly [playing: boolean, play: (on: boolean) => void] {
  const [playing, setPlaying] = useState(false)
  const next = useEffectEvent(() => {
    if (!advance()) setPlaying(false)
  })
  useEffect(() => {
    if (!playing) return
    const timer = setInterval(() => next(), interval_ms)
    return () => clearInterval(timer)
  }, [playing, interval_ms])
  return [playing, setPlaying]
}
