import { type PointerEvent, type RefObject, useRef, useState } from 'react'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { deselectWaitingTask, editUnsentOfferAnswer } from './draft.ts'

/** The distance in pixels that the pointer must move before a press becomes a drag. */
const DRAG_THRESHOLD = 6

/**
 * Handles dragging tasks onto agents with mouse, pen or touch. The drop target is the element with `data-agent` under
 * the pointer.
 *
 * @param dragImage The element that follows the pointer during a drag.
 */
export function useTaskDrag(
  dragImage: RefObject<HTMLElement | null>,
  placeTask: (task: string, agent: string) => void,
) {
  const start = useRef<Point>(undefined)
  const moved = useRef(false)
  const [carried, setCarried] = useState<string>()
  const moveDragImage = ({ clientX, clientY }: PointerEvent) => {
    const sheet = dragImage.current?.parentElement?.getBoundingClientRect()
    if (sheet === undefined) return
    dragImage.current?.style.setProperty('translate', `${clientX - sheet.left}px ${clientY - sheet.top}px`)
  }
  const stop = () => {
    start.current = undefined
    setCarried(undefined)
  }
  const handlersOf = (task: string) => ({
    onPointerDown(event: PointerEvent<HTMLElement>) {
      moved.current = false
      if (event.button !== 0) return
      start.current = { x: event.clientX, y: event.clientY }
      // Capture the pointer now. In a fast drag, the pointer may already be outside the button at the first move event.
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const from = start.current
      if (from === undefined) return
      if (carried === undefined) {
        if (Math.hypot(event.clientX - from.x, event.clientY - from.y) < DRAG_THRESHOLD) return
        moved.current = true
        setCarried(task)
      }
      moveDragImage(event)
      editUnsentOfferAnswer({ held: task, over: agentAt(event) })
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const agent = carried === undefined ? undefined : agentAt(event)
      if (agent !== undefined) placeTask(task, agent)
      else if (carried !== undefined) deselectWaitingTask()
      stop()
    },
    onPointerCancel() {
      if (carried !== undefined) deselectWaitingTask()
      stop()
    },
    // Ignore the click event that ends a drag.
    onClickCapture(event: { stopPropagation(): void }) {
      if (moved.current) event.stopPropagation()
      moved.current = false
    },
  })
  return { carried, handlersOf, stop }
}

function agentAt({ clientX, clientY }: PointerEvent): string | undefined {
  const under = document.elementsFromPoint(clientX, clientY)
  return under.map((item) => (item as HTMLElement).dataset.agent).find(isNotUndefined)
}
