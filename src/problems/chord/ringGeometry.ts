import type { FigurePoint } from '../figure.ts'

/** A rectangle. `x` and `y` are the coordinates of its center. */
export interface CenteredFigureRectangle extends FigurePoint {
  readonly width: number
  readonly height: number
}

/** A quadratic Bézier curve. */
export interface FigureCurve {
  readonly from: FigurePoint
  readonly control: FigurePoint
  readonly to: FigurePoint
}

export const RING_FIGURE_SIZE = 480
export const RING_FIGURE_RADIUS = 162
export const RING_FIGURE_CENTER: FigurePoint = { x: RING_FIGURE_SIZE / 2, y: RING_FIGURE_SIZE / 2 }

/** Rounds a coordinate, which keeps exported pictures small and equal in every JavaScript engine. */
const round = (value: number): number => Math.round(value * 10) / 10

/**
 * Returns a point at this distance from the ring's center. `turns` is the angle: 0 is the top, and 0.25 is the right
 * side.
 */
export function pointAroundRing(turns: number, radius: number): FigurePoint {
  const angle = 2 * Math.PI * turns
  return {
    x: round(RING_FIGURE_CENTER.x + radius * Math.sin(angle)),
    y: round(RING_FIGURE_CENTER.y - radius * Math.cos(angle)),
  }
}

export function movePointToward(from: FigurePoint, to: FigurePoint, distance: number): FigurePoint {
  const share = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1)
  return { x: round(from.x + (to.x - from.x) * share), y: round(from.y + (to.y - from.y) * share) }
}

export function doFigureRectanglesOverlap(a: CenteredFigureRectangle, b: CenteredFigureRectangle): boolean {
  return Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2
}

export const formatSvgPathPoint = ({ x, y }: FigurePoint): string => `${round(x)} ${round(y)}`

/** Returns the path of an arrowhead that has its tip at `tip` and points away from `from`. */
export function arrowheadPathAt(tip: FigurePoint, from: FigurePoint): string {
  const base = movePointToward(tip, from, 11)
  const [dx, dy] = [(tip.y - base.y) * 0.45, (base.x - tip.x) * 0.45]
  const corners = [tip, { x: base.x + dx, y: base.y + dy }, { x: base.x - dx, y: base.y - dy }]
  return `M${corners.map(formatSvgPathPoint).join('L')}Z`
}
