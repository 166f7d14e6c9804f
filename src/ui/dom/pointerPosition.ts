import type { MouseEvent } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from './cssZoom.ts'

/**
 * Returns the pointer's position relative to the event's `currentTarget`, in CSS pixels before zoom. In presenter mode,
 * the page is zoomed, so these differ from viewport pixels.
 */
export function getPointerPosition({
  currentTarget,
  clientX,
  clientY,
}: Pick<MouseEvent<HTMLElement>, 'currentTarget' | 'clientX' | 'clientY'>): Point {
  const { left, top, width } = getElementRectInViewport(currentTarget)
  const zoom = width / currentTarget.offsetWidth || 1
  return { x: (clientX - left) / zoom, y: (clientY - top) / zoom }
}
