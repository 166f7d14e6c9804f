import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { svgFillForReducer } from '../components/shapes.tsx'

/** Returns the position of item `index` of `count` evenly spaced items that are centered on `center`. */
export const positionInCenteredRow = (center: number, index: number, count: number, spacing: number): number =>
  center + (index - (count - 1) / 2) * spacing

/**
 * Draws a square in a reducer's color and pattern, centered on a point. It is enlarged with a transform, so that the
 * fill pattern grows too.
 */
export function DiagramReducerSwatch({ reducer, x, y }: Point & { readonly reducer: number }) {
  return (
    <rect
      transform={`translate(${x} ${y}) scale(1.85) translate(-9 -9)`}
      width={18}
      height={18}
      rx={4}
      fill={svgFillForReducer(reducer)}
      stroke={`var(--cat-${getCategoryStyleForIndex(reducer)})`}
    />
  )
}
