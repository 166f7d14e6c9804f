/** A point in pixels from the top left corner of a figure. */
export interface Point {
  readonly x: number
  readonly y: number
}

export const ORIGIN_POINT: Point = { x: 0, y: 0 }

/** A rectangle given by its top left corner and its size, in pixels. */
export interface PixelRect extends Point {
  readonly width: number
  readonly height: number
}

/** A quadratic Bézier curve, or a cubic one if it has a second control point. */
export interface BezierCurve {
  readonly from: Point
  readonly control: Point
  readonly control2?: Point
  readonly to: Point
}

export function interpolatePoints(a: Point, b: Point, t: number): Point {
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t }
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

/**
 * De Casteljau's algorithm: interpolates between neighboring control points, round after round, until one point is
 * left. `first`, `second` and `last` are the interpolation fractions of the rounds. Equal fractions give a point on the
 * curve. A quadratic curve has only two rounds and ignores `second`.
 */
function deCasteljau({ from, control, control2, to }: BezierCurve, first: number, second: number, last: number): Point {
  const a = interpolatePoints(from, control, first)
  const b = interpolatePoints(control, control2 ?? to, first)
  if (control2 === undefined) return interpolatePoints(a, b, last)
  const c = interpolatePoints(control2, to, first)
  return interpolatePoints(interpolatePoints(a, b, second), interpolatePoints(b, c, second), last)
}

/** Returns the point of `curve` at `t` in 0..1. */
export function pointOnCurve(curve: BezierCurve, t: number): Point {
  return deCasteljau(curve, t, t, t)
}

/** Returns the part of `curve` between `start` and `end`, both in 0..1. */
export function curveSection(curve: BezierCurve, start: number, end: number): BezierCurve {
  return {
    from: pointOnCurve(curve, start),
    control: deCasteljau(curve, start, start, end),
    ...(curve.control2 && { control2: deCasteljau(curve, start, end, end) }),
    to: pointOnCurve(curve, end),
  }
}

/** Returns `curve` as the `d` attribute of an SVG path. */
export function curveToSvgPath({ from, control, control2, to }: BezierCurve): string {
  if (control2 !== undefined)
    return `M${formatSvgPoint(from)}C${formatSvgPoint(control)} ${formatSvgPoint(control2)} ${formatSvgPoint(to)}`
  return `M${formatSvgPoint(from)}Q${formatSvgPoint(control)} ${formatSvgPoint(to)}`
}

/** Formats a point for an SVG path. Rounds to a tenth of a pixel, because finer differences are invisible. */
export function formatSvgPoint({ x, y }: Point): string {
  return `${roundToTenth(x)} ${roundToTenth(y)}`
}

export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10
}

/** Returns the point on the line from `from` to `to` that is `by` pixels before `to`. */
export function pointBeforeEndOfLine(from: Point, to: Point, by: number): Point {
  const length = distance(from, to)
  return length <= by ? from : interpolatePoints(from, to, 1 - by / length)
}

/** The easing of a moving message: slow at both ends. `t` and the result are in 0..1. */
export function easeInOut(t: number): number {
  return t * t * (3 - 2 * t)
}

/** Returns the rectangle of the given size that is centered on a point. */
export function rectCenteredAt({ x, y }: Point, width: number, height = width): PixelRect {
  return { x: x - width / 2, y: y - height / 2, width, height }
}

/** Returns the area that two rectangles share, in square pixels. */
export function overlapArea(a: PixelRect, b: PixelRect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return width > 0 && height > 0 ? width * height : 0
}

export function rectsOverlap(a: PixelRect, b: PixelRect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

export function isRectClearOfObstacles(rect: PixelRect, obstacles: readonly PixelRect[]): boolean {
  return !obstacles.some((obstacle) => rectsOverlap(rect, obstacle))
}

/** Applies `move` to the endpoints and control points of a curve. */
export function transformCurve(
  { from, control, control2, to }: BezierCurve,
  move: (point: Point) => Point,
): BezierCurve {
  return { from: move(from), control: move(control), ...(control2 && { control2: move(control2) }), to: move(to) }
}

export function rectCenter({ x, y, width, height }: PixelRect): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

/** Extends a rectangle by `padding` on each side. */
export function padRect({ x, y, width, height }: PixelRect, padding: number): PixelRect {
  return { x: x - padding, y: y - padding, width: width + 2 * padding, height: height + 2 * padding }
}

/** Whether a point lies in a rectangle. The right and bottom edges belong to the neighboring rectangle. */
export function rectContains({ x, y, width, height }: PixelRect, point: Point): boolean {
  return point.x >= x && point.x < x + width && point.y >= y && point.y < y + height
}

/** Limits a value to a range. If the range is empty, returns `min`. */
export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value))
}

/** Returns the SVG path of a diagonal cross that extends `reach` pixels from its center. It marks a crash or a loss. */
export function createCrossMarkSvgPath({ x, y }: Point, reach: number): string {
  const side = 2 * reach
  return `M${formatSvgPoint({ x: x - reach, y: y - reach })}l${side} ${side}m0 ${-side}l${-side} ${side}`
}

/** Returns a curve that leaves `from` and reaches `to` horizontally. Both control points lie at `x`. */
export function curveBetweenColumns(from: Point, to: Point, x = (from.x + to.x) / 2): BezierCurve {
  return { from, control: { x, y: from.y }, control2: { x, y: to.y }, to }
}

/** Returns the distance from a point to the nearest point of a rectangle. */
export const distanceToRect = (point: Point, { x, y, width, height }: PixelRect): number =>
  distance(point, { x: clamp(point.x, x, x + width), y: clamp(point.y, y, y + height) })
