import { compareNumbers } from '../../engine/text/collections.ts'
import type { BezierCurve, Point } from './geometry.ts'
import { curveSection, pointOnCurve } from './geometry.ts'

/**
 * The zoom and pan of a figure: positions are scaled by `k` and shifted by `x` and `y` pixels. Shapes and text keep
 * their size.
 */
export interface Camera extends Point {
  readonly k: number
}

/** Shows the whole figure, without zoom or pan. */
export const DEFAULT_CAMERA: Camera = { k: 1, x: 0, y: 0 }

/** A rectangle given by its four edges, in pixels. */
export interface PixelBounds {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** Returns the visible area of a figure of this size, extended by `margin` pixels on each side. */
export function viewportBounds({ width, height }: { width: number; height: number }, margin = 0): PixelBounds {
  return { left: -margin, top: -margin, right: width + margin, bottom: height + margin }
}

export function isPointInBounds({ left, top, right, bottom }: PixelBounds, { x, y }: Point): boolean {
  return x >= left && x <= right && y >= top && y <= bottom
}

/**
 * Returns the visible part of a quadratic curve: from where it first enters `box` to where it last leaves `box`.
 * Returns undefined if the curve never enters. Used to keep a message on screen when its sender or receiver is off
 * screen.
 */
export function clipCurve(curve: BezierCurve, box: PixelBounds): BezierCurve | undefined {
  const edgeCrossings = [
    ...crossings(curve, 'x', box.left),
    ...crossings(curve, 'x', box.right),
    ...crossings(curve, 'y', box.top),
    ...crossings(curve, 'y', box.bottom),
  ].sort(compareNumbers)
  const ts = [0, ...edgeCrossings, 1]
  const inside = ts.flatMap((t, i) => {
    const next = ts[i + 1]
    return next !== undefined && isPointInBounds(box, pointOnCurve(curve, (t + next) / 2)) ? [[t, next] as const] : []
  })
  const [first, last] = [inside[0], inside.at(-1)]
  if (first === undefined || last === undefined) return undefined
  return first[0] === 0 && last[1] === 1 ? curve : curveSection(curve, first[0], last[1])
}

/** Returns the parameters t in (0, 1) at which the curve has the coordinate `at` on `axis`. */
function crossings({ from, control, to }: BezierCurve, axis: 'x' | 'y', at: number): number[] {
  const a = from[axis] - 2 * control[axis] + to[axis]
  const b = 2 * (control[axis] - from[axis])
  const c = from[axis] - at
  const roots = Math.abs(a) < 1e-9 ? [-c / b] : quadraticRoots(a, b, c)
  return roots.filter((t) => t > 0 && t < 1)
}

function quadraticRoots(a: number, b: number, c: number): number[] {
  const discriminant = b * b - 4 * a * c
  if (discriminant < 0) return []
  const root = Math.sqrt(discriminant)
  return [(-b - root) / (2 * a), (-b + root) / (2 * a)]
}
