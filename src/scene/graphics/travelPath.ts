import {
  type BezierCurve,
  curveSection,
  curveToSvgPath,
  distance,
  formatSvgPoint,
  interpolatePoints,
  type Point,
  pointBeforeEndOfLine,
  pointOnCurve,
} from './geometry.ts'

/** A path of straight segments that is drawn with rounded corners. */
export interface RoundedPolyline {
  readonly corners: readonly Point[]
}

/** A curve that leaves the figure at one edge and re-enters at the opposite edge. */
export interface WraparoundCurve {
  /**
   * The visible pieces. Each piece holds a shifted copy of the whole curve. Only the part from `start` to `end` (both
   * in 0..1) of that copy is drawn.
   */
  readonly pieces: readonly { readonly curve: BezierCurve; readonly start: number; readonly end: number }[]
}

/** The path that a drawn message follows. */
export type MessageTravelPath = BezierCurve | RoundedPolyline | WraparoundCurve

const CORNER_RADIUS = 14

/** Returns the point of a path at `t` in 0..1. */
export function pointOnTravelPath(path: MessageTravelPath, t: number): Point {
  if ('pieces' in path) return pointOnCurve(path.pieces.findLast(({ start }) => start <= t)?.curve as BezierCurve, t)
  return 'corners' in path ? (polylineSection(path.corners, 0, t).at(-1) as Point) : pointOnCurve(path, t)
}

/** Returns the part of a path between `start` and `end`, both in 0..1, as the `d` attribute of an SVG path. */
export function travelPathToSvg(path: MessageTravelPath, start = 0, end = 1): string {
  if ('pieces' in path)
    return path.pieces
      .filter((piece) => piece.start < end && piece.end > start)
      .map((piece) => travelPathToSvg(piece.curve, Math.max(start, piece.start), Math.min(end, piece.end)))
      .join('')
  return 'corners' in path
    ? polylineToSvg(polylineSection(path.corners, start, end))
    : curveToSvgPath(curveSection(path, start, end))
}

/** Returns the points of a polyline from `start` to `end` (both in 0..1), including both endpoints. */
function polylineSection(corners: readonly Point[], start: number, end: number): Point[] {
  const lengths = corners.slice(1).map((corner, i) => distance(corners[i] as Point, corner))
  const totalLength = polylineLength(corners)
  const [from, to] = [start * totalLength, end * totalLength]
  const points: Point[] = []
  let done = 0
  lengths.forEach((length, i) => {
    const [a, b] = [corners[i] as Point, corners[i + 1] as Point]
    const at = (offset: number) => interpolatePoints(a, b, length === 0 ? 0 : (offset - done) / length)
    if (points.length === 0 && (from <= done + length || i === lengths.length - 1)) points.push(at(from))
    if (points.length > 0 && to > done) points.push(at(Math.min(to, done + length)))
    done += length
  })
  return points
}

function polylineToSvg(corners: readonly Point[]): string {
  const segments = corners.map((corner, i) => {
    const [before, after] = [corners[i - 1], corners[i + 1]]
    if (before === undefined) return `M${formatSvgPoint(corner)}`
    if (after === undefined) return `L${formatSvgPoint(corner)}`
    const radius = Math.min(CORNER_RADIUS, distance(before, corner) / 2, distance(corner, after) / 2)
    const toward = (neighbor: Point) => formatSvgPoint(pointBeforeEndOfLine(neighbor, corner, radius))
    return `L${toward(before)}Q${formatSvgPoint(corner)} ${toward(after)}`
  })
  return segments.join('')
}

export function polylineLength(corners: readonly Point[]): number {
  return corners.reduce((sum, corner, i) => sum + distance(corners[i - 1] ?? corner, corner), 0)
}
