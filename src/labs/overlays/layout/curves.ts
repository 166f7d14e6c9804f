import {
  type BezierCurve,
  curveSection,
  distance,
  formatSvgPoint,
  interpolatePoints,
  type PixelRect,
  type Point,
  pointOnCurve,
  roundToTenth,
} from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'

/** Returns a curve whose midpoint is `bow` pixels to the left of the straight line. */
export function createBentCurveBetween(from: Point, to: Point, bow: number): BezierCurve {
  const middle = interpolatePoints(from, to, 0.5)
  const part = (2 * bow) / (distance(from, to) || 1)
  return { from, control: { x: middle.x + (to.y - from.y) * part, y: middle.y - (to.x - from.x) * part }, to }
}

/** Uses bisection to find the smallest t between 0 and 1 for which the predicate is true. */
export function bisectUnitInterval(predicate: (t: number) => boolean): number {
  let t = 0.5
  for (let step = 0.25; step > 0.0001; step /= 2) t += predicate(t) ? -step : step
  return t
}

/** Returns the curve without the parts that are covered by the round or pill-shaped nodes at its ends. */
export function trimCurveAtNodeEdges(curve: BezierCurve, first: ElementSize, last: ElementSize): BezierCurve {
  const isClear = (t: number, centre: Point, { width, height }: ElementSize) => {
    const { x, y } = pointOnCurve(curve, t)
    return Math.hypot(Math.max(0, Math.abs(x - centre.x) - (width - height) / 2), y - centre.y) > height / 2 + 3
  }
  const start = 0.45 * bisectUnitInterval((t) => isClear(0.45 * t, curve.from, first))
  return curveSection(curve, start, 1 - 0.45 * bisectUnitInterval((t) => isClear(1 - 0.45 * t, curve.to, last)))
}

export const rectToSvgPath = ({ x, y, width, height }: PixelRect): string =>
  `M${formatSvgPoint({ x, y })}H${roundToTenth(x + width)}V${roundToTenth(y + height)}H${roundToTenth(x)}z`

export const svgDiamondPath = ({ x, y }: Point, reach: number): string =>
  `M${formatSvgPoint({ x, y: y - reach })}l${reach} ${reach}l${-reach} ${reach}l${-reach} ${-reach}z`
