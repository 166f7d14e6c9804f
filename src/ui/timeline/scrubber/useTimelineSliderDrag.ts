import { type PointerEvent, useRef } from 'react'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'

/** A press within this many pixels of the thumb grabs it. A press farther away moves the thumb to the pointer. */
const THUMB_HIT_RADIUS = 13

/**
 * Returns the pointer handlers for a horizontal drag. Positions are relative to the left edge of `origin`.
 *
 * @param grab returns an offset in pixels if the press grabs something. The offset is added to the later positions of
 * this drag. Any other press calls `onMove` immediately.
 */
function useHorizontalDrag(
  origin: HtmlElementRef,
  onMove: (x: number) => void,
  onDragging?: (on: boolean) => void,
  grab?: (x: number) => number | undefined,
) {
  /** Undefined when no drag is in progress. */
  const offset = useRef<number>(undefined)
  const xOf = (event: PointerEvent) => event.clientX - (origin.current?.getBoundingClientRect().left ?? 0)
  const end = () => {
    offset.current = undefined
    onDragging?.(false)
  }
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return
      event.currentTarget.setPointerCapture?.(event.pointerId)
      onDragging?.(true)
      const grabOffset = grab?.(xOf(event))
      if (grabOffset === undefined) onMove(xOf(event))
      offset.current = grabOffset ?? 0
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
  origin: HtmlElementRef,
  axis: StepAxis,
  cursor: number,
  thumbX: number,
  onDragging: (on: boolean) => void,
) {
  const onMove = (x: number) => {
    const step = axis.stepAt(x)
    if (step !== cursor) jumpToStep(step)
  }
  const grabThumb = (x: number) => (Math.abs(x - thumbX) <= THUMB_HIT_RADIUS ? axis.x(cursor) - x : undefined)
  return useHorizontalDrag(origin, onMove, onDragging, grabThumb)
}

/** Returns handlers for dragging on the overview, which maps `total` steps to `width` pixels. */
export function useOverviewDrag(origin: HtmlElementRef, total: number, width: number, length: number) {
  const onMove = (x: number) => jumpToStep(clamp(Math.round((x / width) * total), 0, length))
  return useHorizontalDrag(origin, onMove)
}
