import { range } from 'd3-array'
import {
  type BezierCurve,
  distance,
  type PixelRect,
  type Point,
  pointOnCurve,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'

/** The candidate positions of a label along its curve, best first. */
const CURVE_FRACTIONS = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8] as const
/** The candidate distances of a label from its curve, in label heights. */
const SIDE_OFFSETS = [0.8, -0.8, 1.3, -1.3] as const

/**
 * Returns the candidate positions for a finger's label, best first: the middle of its curve, elsewhere on the curve,
 * then beside it.
 */
export function candidateFingerLabelPositions(curve: BezierCurve, width: number, height: number): Point[] {
  return [
    ...CURVE_FRACTIONS.map((t) => pointOnCurve(curve, t)),
    ...SIDE_OFFSETS.flatMap((offset) => CURVE_FRACTIONS.map((t) => besideCurve(curve, t, offset, width, height))),
  ]
}

/** The number of segments into which a curve is divided for collision tests. */
const PATH_SAMPLES = 40

/** Returns small squares along a curve, which a label can avoid like any other obstacle. */
export function rectsAlongCurve(curve: BezierCurve, zoom: number): PixelRect[] {
  return range(PATH_SAMPLES + 1).map((i) => rectCenteredAt(pointOnCurve(curve, i / PATH_SAMPLES), 2 * zoom))
}

/** Returns a position for a label beside a curve, `offset` label heights away from it. */
function besideCurve(curve: BezierCurve, t: number, offset: number, width: number, height: number): Point {
  const at = pointOnCurve(curve, t)
  const [before, after] = [pointOnCurve(curve, t - 0.02), pointOnCurve(curve, t + 0.02)]
  const length = distance(after, before) || 1
  const normal = { x: (before.y - after.y) / length, y: (after.x - before.x) / length }
  const reach = (Math.abs(normal.x) * width + Math.abs(normal.y) * height) / 2 + (Math.abs(offset) - 0.5) * height
  return { x: at.x + Math.sign(offset) * normal.x * reach, y: at.y + Math.sign(offset) * normal.y * reach }
}
