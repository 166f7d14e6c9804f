import { type Curve, curvePath, distance, lerp, type Point, pair, pointAt, section, shortOf } from './geometry.ts'

/** A path of straight segments that is drawn with rounded corners. */
export interface Bends {
  readonly corners: readonly Point[]
}

/** A curve that leaves the figure at one edge and re-enters at the opposite edge. */
export interface Wrapped {
  /** Copies of the whole curve, each shifted so that its part from `start` to `end` is visible. */
  readonly pieces: readonly { readonly curve: Curve; readonly start: number; readonly end: number }[]
}

/** The path that a drawn message follows. */
export type Way = Curve | Bends | Wrapped

const ROUNDING = 14

/** Returns the point of a path at `t` in 0..1. */
export function wayPoint(way: Way, t: number): Point {
  if ('pieces' in way) return pointAt(way.pieces.findLast(({ start }) => start <= t)?.curve as Curve, t)
  return 'corners' in way ? (along(way.corners, 0, t).at(-1) as Point) : pointAt(way, t)
}

/** Returns the part of a path between `start` and `end`, both in 0..1, as the `d` attribute of an SVG path. */
export function wayPath(way: Way, start = 0, end = 1): string {
  if ('pieces' in way)
    return way.pieces
      .filter((piece) => piece.start < end && piece.end > start)
      .map((piece) => wayPath(piece.curve, Math.max(start, piece.start), Math.min(end, piece.end)))
      .join('')
  return 'corners' in way ? bentPath(along(way.corners, start, end)) : curvePath(section(way, start, end))
}

/** Returns the points of a polyline from `start` to `end` (both in 0..1), including both endpoints. */
function along(corners: readonly Point[], start: number, end: number): Point[] {
  const lengths = corners.slice(1).map((corner, i) => distance(corners[i] as Point, corner))
  const whole = lengths.reduce((sum, length) => sum + length, 0)
  const [from, to] = [start * whole, end * whole]
  const points: Point[] = []
  let done = 0
  lengths.forEach((length, i) => {
    const [a, b] = [corners[i] as Point, corners[i + 1] as Point]
    const at = (place: number) => lerp(a, b, length === 0 ? 0 : (place - done) / length)
    if (points.length === 0 && (from <= done + length || i === lengths.length - 1)) points.push(at(from))
    if (points.length > 0 && to > done) points.push(at(Math.min(to, done + length)))
    done += length
  })
  return points
}

function bentPath(corners: readonly Point[]): string {
  const [first, ...rest] = corners
  if (first === undefined) return ''
  let path = `M${pair(first)}`
  rest.forEach((corner, i) => {
    const [before, after] = [corners[i] as Point, rest[i + 1]]
    if (after === undefined) {
      path += `L${pair(corner)}`
      return
    }
    const rounding = Math.min(ROUNDING, distance(before, corner) / 2, distance(corner, after) / 2)
    path += `L${pair(shortOf(before, corner, rounding))}Q${pair(corner)} ${pair(shortOf(after, corner, rounding))}`
  })
  return path
}
