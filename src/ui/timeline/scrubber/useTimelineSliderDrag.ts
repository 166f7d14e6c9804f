import { type PointerEvent, type RefObject, useRef } from 'react'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import { usePlayer } from '../../../store/player/player.ts'

/** A press within this many pixels of the thumb grabs it. A press farther away moves the thumb to the pointer. */
const THUMB_HIT_RADIUS = 13

/**
 * Returns the pointer handlers for a horizontal drag. Positions are relative to the left edge of `origin`.
 *
 * @param onStart returns an offset in pixels that is added to the later positions of this drag.
 */
function useHorizontalDrag(
  origin: RefObject<HTMLElement | null>,
  { onStart, onMove, onEnd }: { onStart: (x: number) => number; onMove: (x: number) => void; onEnd?: () => void },
) {
  /** Undefined when no drag is in progress. */
  const offset = useRef<number>(undefined)
  const xOf = (event: PointerEvent) => event.clientX - (origin.current?.getBoundingClientRect().left ?? 0)
  const end = () => {
    offset.current = undefined
    onEnd?.()
  }
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture?.(event.pointerId)
      offset.current = onStart(xOf(event))
    },
    onPointerMove(event: PointerEvent) {
      if (offset.current !== undefined) onMove(xOf(event) + offset.current)
    },
    onPointerUp: end,
    onPointerCancel: end,
  }
}

/**
 * Returns handlers that move the cursor along the axis while the user drags, without animation.
 *
 * @param origin The element whose left edge is the start of the axis.
 * @param thumbX The thumb's position, which may be between two steps.
 */
export function useTimelineSliderDrag(
  origin: RefObject<HTMLElement | null>,
  axis: StepAxis,
  cursor: number,
  thumbX: number,
  onDragging: (on: boolean) => void,
) {
  const onMove = (x: number) => {
    const step = axis.stepAt(x)
    if (step !== cursor) usePlayer.getState().seek(step)
  }
  const onStart = (x: number) => {
    onDragging(true)
    if (Math.abs(x - thumbX) <= THUMB_HIT_RADIUS) return axis.x(cursor) - x
    onMove(x)
    return 0
  }
  return useHorizontalDrag(origin, { onStart, onMove, onEnd: () => onDragging(false) })
}

/** Returns handlers for dragging on the overview, which maps `total` steps to `width` pixels. */
export function useOverviewDrag(origin: RefObject<HTMLElement | null>, total: number, width: number, length: number) {
  const onMove = (x: number) =>
    usePlayer.getState().seek(Math.max(0, Math.min(length, Math.round((x / width) * total))))
  const onStart = (x: number) => {
    onMove(x)
    return 0
  }
  return useHorizontalDrag(origin, { onStart, onMove })
}
