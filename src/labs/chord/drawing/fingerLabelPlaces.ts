import { type BezierCurve, type Point, pointOnCurve } from '../../../scene/geometry.ts'

/** The candidate positions of a label along its curve, best first. */
const ALONG = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8] as const
/** The candidate distances of a label from its curve, in label heights. */
const BESIDE = [0.8, -0.8, 1.3, -1.3] as const

/**
 * Returns the candidate positions for a finger's label, best first: the middle of its curve, elsewhere on the curve,
 * then beside it.
 */
export function fingerLabelPlaces(curve: BezierCurve, width: number, height: number): Point[] {
  return [
    ...ALONG.map((t) => pointOnCurve(curve, t)),
    ...BESIDE.flatMap((by) => ALONG.map((t) => besideCurve(curve, t, by, width, height))),
  ]
}

/** Returns a position for a label beside a curve, `offset` label heights away from it. */
function besideCurve(curve: BezierCurve, t: number, by: number, width: number, height: number): Point {
  const at = pointOnCurve(curve, t)
  const [before, after] = [pointOnCurve(curve, t - 0.02), pointOnCurve(curve, t + 0.02)]
  const along = { x: after.x - before.x, y: after.y - before.y }
  const length = Math.hypot(along.x, along.y) || 1
  const across = { x: -along.y / length, y: along.x / length }
  const reach = (Math.abs(across.x) * width + Math.abs(across.y) * height) / 2 + (Math.abs(by) - 0.5) * height
  return { x: at.x + Math.sign(by) * across.x * reach, y: at.y + Math.sign(by) * across.y * reach }
}
