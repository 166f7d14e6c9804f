import type { Point } from '../../../scene/graphics/geometry.ts'

/** A rectangle, given by its center and size. */
export interface CenteredBox extends Point {
  readonly width: number
  readonly height: number
}

export const centeredBoxesOverlap = (a: CenteredBox, b: CenteredBox) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2
