import { type PointerEvent, type RefObject, useRef } from 'react'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import { usePlayer } from '../../../store/player/player.ts'

/** A press within this many pixels of the thumb grabs it. A press farther away moves the thumb to the pointer. */
const THUMB_HIT_RADIUS = 13

/** The pointer handlers of an element on which dragging moves the cursor. */
export interface ScrubHandlers {
  readonly onPointerDown: (event: PointerEvent) => void
  readonly onPointerMove: (event: PointerEvent) => void
  readonly onPointerUp: (event: PointerEvent) => void
  readonly onPointerCancel: (event: PointerEvent) => void
}

/**
 * Returns handlers that move the cursor along the axis while the user drags, without animation.
 *
 * @param origin The element whose left edge is the start of the axis.
 * @param thumbX The thumb's position, which may be between two steps.
 */
export function useScrubbing(
  origin: RefObject<HTMLElement | null>,
  axis: StepAxis,
  cursor: number,
  thumbX: number,
  onDragging: (on: boolean) => void,
): ScrubHandlers {
  const { seek } = usePlayer.getState()
  /** The offset in pixels from the pointer to the cursor's step. Undefined when no drag is in progress. */
  const dragState = useRef<number>(undefined)
  const xOf = (event: PointerEvent) => event.clientX - (origin.current?.getBoundingClientRect().left ?? 0)
  const seekTo = (x: number) => {
    const step = axis.stepAt(x)
    if (step !== cursor) seek(step)
  }
  const end = () => {
    dragState.current = undefined
    onDragging(false)
  }
  return {
    onPointerDown(event) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture?.(event.pointerId)
      onDragging(true)
      const x = xOf(event)
      const onThumb = Math.abs(x - thumbX) <= THUMB_HIT_RADIUS
      dragState.current = onThumb ? axis.x(cursor) - x : 0
      if (!onThumb) seekTo(x)
    },
    onPointerMove(event) {
      if (dragState.current !== undefined) seekTo(xOf(event) + dragState.current)
    },
    onPointerUp: end,
    onPointerCancel: end,
  }
}

/** Returns handlers for dragging on the overview, which maps `total` steps to `width` pixels. */
export function useOverviewDrag(
  origin: RefObject<HTMLElement | null>,
  total: number,
  width: number,
  length: number,
): ScrubHandlers {
  const { seek } = usePlayer.getState()
  const dragState = useRef(false)
  const seekTo = (event: PointerEvent) => {
    const x = event.clientX - (origin.current?.getBoundingClientRect().left ?? 0)
    seek(Math.max(0, Math.min(length, Math.round((x / width) * total))))
  }
  const end = () => {
    dragState.current = false
  }
  return {
    onPointerDown(event) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture?.(event.pointerId)
      dragState.current = true
      seekTo(event)
    },
    onPointerMove(event) {
      if (dragState.current) seekTo(event)
    },
    onPointerUp: end,
    onPointerCancel: end,
  }
}
