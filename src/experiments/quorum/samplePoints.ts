import { createArray } from '../../engine/text/collections.ts'
import type { CurvePoints } from '../experiment.ts'

/** The number of points per curve, enough for a wide screen. */
const POINTS = 240

/** Returns x values from 0 to `end`. They are denser near 0, where the staleness curves are steep. */
export function quadraticallySpacedValues(end: number): number[] {
  return createArray(POINTS + 1, (i) => end * (i / POINTS) ** 2)
}

/** Returns x values from `from` to `to` with a constant ratio, for a logarithmic axis. Both bounds must be positive. */
export function logarithmicallySpacedValues(from: number, to: number): number[] {
  return createArray(POINTS + 1, (i) => from * (to / from) ** (i / POINTS))
}

/** Returns the points (x, f(x)) for the given x values. */
export function tabulateFunction(xs: readonly number[], f: (x: number) => number): CurvePoints {
  return xs.map((x) => [x, f(x)])
}
