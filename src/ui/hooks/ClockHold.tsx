import { useLayoutEffect } from 'react'
import { holdClock } from '../../store/clock/clockState.ts'

/** While this is mounted, the clock of "Build your own" waits, so that the user chooses from a system that does not change. */
export function ClockHold(): null {
  useLayoutEffect(holdClock, [])
  return null
}
