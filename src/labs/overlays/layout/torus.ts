import { ascendingBy } from '../../../engine/text/collections.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { COORDINATE_SPACE_WIDTH } from '../../../protocols/overlays/can/zones.ts'
import {
  type BezierCurve,
  type PixelRect,
  type Point,
  pointOnCurve,
  transformCurve,
} from '../../../scene/graphics/geometry.ts'
import type { WraparoundCurve } from '../../../scene/graphics/travelPath.ts'
import { bisectUnitInterval } from './curves.ts'

/**
 * Maps a point in CAN's coordinate space into a box, with x to the right and y upward. A one-dimensional point lies on
 * the center line.
 */
export function canPointToPixels(box: PixelRect, [x = 0, y = COORDINATE_SPACE_WIDTH / 2]: readonly number[]): Point {
  return {
    x: box.x + (x / COORDINATE_SPACE_WIDTH) * box.width,
    y: box.y + (1 - y / COORDINATE_SPACE_WIDTH) * box.height,
  }
}

/** Maps the first two axes of a zone into a box. A one-dimensional zone takes the full height. */
export function canZoneToPixelRect(
  box: PixelRect,
  { low: [left = 0, bottom = 0], high: [right = COORDINATE_SPACE_WIDTH, top = COORDINATE_SPACE_WIDTH] }: CanZone,
): PixelRect {
  return {
    ...canPointToPixels(box, [left, top]),
    width: ((right - left) / COORDINATE_SPACE_WIDTH) * box.width,
    height: ((top - bottom) / COORDINATE_SPACE_WIDTH) * box.height,
  }
}

/**
 * Returns the shortest path between two points in a box whose opposite edges are joined.
 *
 * @param curveTo Returns a curve from `from` to the given end point. If the path wraps around an edge, that end point
 * lies outside the box.
 */
export function shortestCurveOnTorus(
  box: PixelRect,
  from: Point,
  to: Point,
  curveTo: (end: Point) => BezierCurve,
): WraparoundCurve {
  const turn = (gap: number, side: number) => (Math.abs(gap) > side / 2 + 0.01 ? -Math.sign(gap) * side : 0)
  const shift = { x: turn(to.x - from.x, box.width), y: turn(to.y - from.y, box.height) }
  let curve = curveTo({ x: to.x + shift.x, y: to.y + shift.y })
  const crossings = (['x', 'y'] as const)
    .filter((axis) => shift[axis] !== 0)
    .map((axis) => {
      const edge = box[axis] + Math.max(0, shift[axis])
      return { axis, t: bisectUnitInterval((t) => (pointOnCurve(curve, t)[axis] - edge) * shift[axis] > 0) }
    })
    .sort(ascendingBy('t'))
  const pieces = [{ curve, start: 0, end: crossings[0]?.t ?? 1 }]
  for (const [i, { axis, t }] of crossings.entries()) {
    curve = transformCurve(curve, (point) => ({ ...point, [axis]: point[axis] - shift[axis] }))
    pieces.push({ curve, start: t, end: crossings[i + 1]?.t ?? 1 })
  }
  return { pieces }
}
