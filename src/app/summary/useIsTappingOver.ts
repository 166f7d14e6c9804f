import { useEffect, useState } from 'react'

/** A longer pause ends a series of taps. */
const PAUSE_ms = 600

/**
 * Whether the user has paused since the component appeared. A button that replaces Next must wait for this, or a series
 * of fast taps would leave the last step unseen.
 */
export function useIsTappingOver(): boolean {
  const [isOver, setIsOver] = useState(false)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const restart = () => {
      clearTimeout(timer)
      timer = setTimeout(() => setIsOver(true), PAUSE_ms)
    }
    restart()
    document.addEventListener('pointerdown', restart)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('pointerdown', restart)
    }
  }, [])
  return isOver
}
