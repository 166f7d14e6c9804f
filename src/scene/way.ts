import { type Curve, curvePath, distance, lerp, type Point, pair, pointAt, section, shortOf } from './geometry.ts'

/** A way of straight parts, whose corners are rounded where it is drawn. */
export interface Bends {
  readonly corners: readonly Point[]
}

/** A curve that leaves a drawing at one edge and comes back at the opposite one. */
export interface Wrapped {
  /** Each is the whole curve, moved to where its part from `start` to `end` is seen. */
  readonly pieces: readonly { readonly curve: Curve; readonly start: number; readonly end: number }[]
}

/** What a message moves along. */
export type Way = Curve | Bends | Wrapped

const ROUNDING = 14

/** The point of a way at `t` in 0..1. */
export function wayPoint(way: Way, t: number): Point {
  if ('pieces' in way) return pointAt(way.pieces.findLast(({ start }) => start <= t)?.curve as Curve, t)
  return 'corners' in way ? (along(way.corners, 0, t).at(-1) as Point) : pointAt(way, t)
}

/** The part of a way between `start` and `end`, both in 0..1, as the `d` of an SVG path. */
export function wayPath(way: Way, start = 0, end = 1): string {
  if ('pieces' in way)
    return way.pieces
      .filter((piece) => piece.start < end && piece.end > start)
      .map((piece) => wayPath(piece.curve, Math.max(start, piece.start), Math.min(end, piece.end)))
      .join('')
  return 'corners' in way ? bentPath(along(way.corners, start, end)) : curvePath(section(way, start, end))
}

/** The corners between two places of a bent way, with the places themselves. */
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
