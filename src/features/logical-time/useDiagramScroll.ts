import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'
import { type ElementSize, useElementSize } from '../../ui/hooks/useElementSize.ts'

/** The width of the column of node names, which stays in place while the diagram scrolls. */
export const NODE_NAME_COLUMN_WIDTH = 72
/**
 * Only the part of the diagram near the scroll position is drawn. That part moves in jumps of this many pixels, so most
 * scroll events cause no render.
 */
const RANGE_STEP = 400
const REVEAL_MARGIN = 30

interface DiagramScroll {
  readonly box: RefObject<HTMLDivElement | null>
  readonly size: ElementSize | undefined
  /** Whether anything between two x coordinates is in or near the visible area. Other shapes are not drawn. */
  isNearView(left: number, right: number): boolean
  onScroll(): void
  /** Scrolls a position into view, unless it is already visible. */
  reveal(position: { readonly x: number; readonly y?: number }): void
}

export function useDiagramScroll(): DiagramScroll {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [rangeStart, setRangeStart] = useState(0)
  const onScroll = useCallback(
    () => setRangeStart(Math.floor((box.current?.scrollLeft ?? 0) / RANGE_STEP) * RANGE_STEP),
    [],
  )
  const reveal = useCallback<DiagramScroll['reveal']>(
    ({ x, y }) => {
      const element = box.current
      if (element === null) return
      element.scrollLeft = scrollOffsetShowing(x, element.scrollLeft, element.clientWidth - NODE_NAME_COLUMN_WIDTH)
      if (y !== undefined) element.scrollTop = scrollOffsetShowing(y, element.scrollTop, element.clientHeight)
      onScroll()
    },
    [onScroll],
  )
  const rangeEnd = rangeStart + (size?.width ?? 0) + 2 * RANGE_STEP
  return {
    box,
    size,
    onScroll,
    reveal,
    isNearView: (left, right) => right >= rangeStart - RANGE_STEP && left <= rangeEnd,
  }
}

/** Calls `reveal` whenever the coordinates of `position` change. */
export function useScrollToPosition(reveal: DiagramScroll['reveal'], position: Partial<Point> | undefined): void {
  const { x, y } = position ?? {}
  useLayoutEffect(() => {
    if (x !== undefined) reveal({ x, y })
  }, [reveal, x, y])
}

function scrollOffsetShowing(position: number, offset: number, length: number): number {
  const isVisible = position >= offset + REVEAL_MARGIN && position <= offset + length - REVEAL_MARGIN
  return isVisible ? offset : position - length * 0.7
}
