import { type PointerEvent, type TouchEvent, useRef } from 'react'
import { distance, type Point } from '../../scene/graphics/geometry.ts'

const LONG_PRESS_ms = 500
/** A resting finger still moves a little. In pixels. */
const MAX_DRIFT = 6

/**
 * Returns the event handlers that detect a long press, for browsers that fire no context menu event on touch.
 *
 * @param findAction returns what a long press at the touched point does, or undefined if it does nothing.
 */
export function useLongPress(findAction: (event: PointerEvent) => (() => void) | undefined) {
  const press = useRef<{ from: Point; timer: ReturnType<typeof setTimeout> }>(undefined)
  const hasFired = useRef(false)
  const stop = () => clearTimeout(press.current?.timer)
  return {
    onPointerDown(event: PointerEvent) {
      stop()
      hasFired.current = false
      const action = event.pointerType === 'touch' && event.isPrimary ? findAction(event) : undefined
      if (action === undefined) return
      const fire = () => {
        hasFired.current = true
        action()
      }
      press.current = { from: { x: event.clientX, y: event.clientY }, timer: setTimeout(fire, LONG_PRESS_ms) }
    },
    onPointerUp: stop,
    // Uses the capture phase to run before a zoomable figure consumes the touch.
    onTouchEndCapture(event: TouchEvent) {
      // Suppress the click that follows. It would move the focus and close the menu again.
      if (hasFired.current) event.preventDefault()
      hasFired.current = false
    },
    onPointerCancel: stop,
    onPointerMove({ clientX: x, clientY: y }: PointerEvent) {
      if (press.current && distance(press.current.from, { x, y }) > MAX_DRIFT) stop()
    },
  }
}
