import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { clockReading } from '../../store/clock/clockState.ts'
import { useLoadedRun, useSessionStore } from '../../store/session/session.ts'

/**
 * Calls `draw` with the time of the current step or, in "Build your own", with the clock's time in every animation frame.
 * `draw` must change the DOM itself, because a React render in every frame would be too slow.
 *
 * @param pace `coarseReading` if `draw` changes more than a transform.
 */
export function useSimulatedTime(
  draw: (now_us: Microseconds, isOnClock: boolean) => void,
  pace: 'reading' | 'coarseReading' = 'reading',
): void {
  const session = useSessionStore()
  useLayoutEffect(() => {
    const update = () => {
      const [{ opened }, reading] = [session.getState(), clockReading.getState()[pace]]
      const isOnClock = reading !== undefined && reading.schedule.recording === opened?.recording
      draw(isOnClock ? reading.time_us : (opened?.frame.now_us ?? 0), isOnClock)
    }
    update()
    const subscriptions = [
      session.subscribe(update),
      clockReading.subscribe((now, before) => now[pace] !== before[pace] && update()),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
    }
  })
}

/** Returns a ref for an empty element, whose text then follows the simulated time. */
export function useTextOfSimulatedTime(format: (now_us: Microseconds) => string): RefObject<HTMLElement | null> {
  const element = useRef<HTMLElement>(null)
  useSimulatedTime((now_us) => {
    const [text, node] = [format(now_us), element.current?.firstChild]
    // A new text node would make the browser test the page's `:has()` selectors again.
    if (!node) element.current?.append(text)
    else if (node.nodeValue !== text) node.nodeValue = text
  }, 'coarseReading')
  return element
}

/** Returns the current frame. On the clock, it includes the heartbeats for which the figure is not rendered again. */
export function useFrameAtClock(): Frame | undefined {
  const { frame, recording } = useLoadedRun() ?? {}
  const step = clockReading(({ coarseReading }) =>
    coarseReading?.schedule.recording === recording ? coarseReading?.step : undefined,
  )
  return useMemo(() => (step === undefined ? frame : recording?.frame(step)), [frame, recording, step])
}
