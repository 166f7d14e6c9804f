import { rollups } from 'd3-array'
import { compareNumbers } from '../engine/text/collections.ts'
import { sumOverItems } from '../protocols/collections.ts'
import type { CurvePoints } from './experiment.ts'

/** Returns the average of the values, or NaN for an empty list. */
export function arithmeticMean(values: readonly number[]): number {
  return sumOverItems(values, (value) => value) / values.length
}

/**
 * Estimates the variance of the population from a sample. Returns 0 for a single value, which gives no information
 * about the variance.
 */
export function sampleVariance(values: readonly number[]): number {
  const center = arithmeticMean(values)
  const squares = sumOverItems(values, (value) => (value - center) ** 2)
  return squares / Math.max(1, values.length - 1)
}

/** Returns the percentile by the nearest-rank method. `sorted` must be in ascending order and not empty. */
export function percentileOfSorted(sorted: readonly number[], share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] as number
}

export function sortNumbersAscending(values: readonly number[]): number[] {
  return [...values].sort(compareNumbers)
}

/**
 * Returns the points of the cumulative distribution of the values, starting at (0, 0). If the largest value is below
 * `to`, the point (`to`, 1) is added. This extends the curve to a published value that is marked further right in the
 * chart.
 */
export function cumulativeDistribution(values: readonly number[], to: number): CurvePoints {
  const done = sortNumbersAscending(values).map((value, i): [number, number] => [value, (i + 1) / values.length])
  return [[0, 0], ...done, ...((done.at(-1)?.[0] ?? to) < to ? [[to, 1] as [number, number]] : [])]
}

/** Returns the fraction of the values that equal each integer, as points sorted by that integer. */
export function relativeFrequencies(values: readonly number[]): CurvePoints {
  const fractions = rollups(
    values,
    (equal) => equal.length / values.length,
    (value) => value,
  )
  return fractions.sort(([a], [b]) => a - b)
}

/**
 * Returns the 95% Wilson confidence interval for the probability of an event that occurred `hits` times in `trials`.
 */
export function wilsonConfidenceInterval95(hits: number, trials: number): readonly [low: number, high: number] {
  const z = 1.959964
  const share = hits / trials
  const center = share + (z * z) / (2 * trials)
  const halfWidth = z * Math.sqrt((share * (1 - share)) / trials + (z * z) / (4 * trials * trials))
  const denominator = 1 + (z * z) / trials
  // If no trial is a hit, the lower bound must be exactly 0. If every trial is a hit, the upper bound must be exactly
  // 1. The formula could miss these values because of rounding errors.
  return [
    hits === 0 ? 0 : (center - halfWidth) / denominator,
    hits === trials ? 1 : Math.min(1, (center + halfWidth) / denominator),
  ]
}

/** Returns the two end points of a vertical line at x, from y = 0 to y = 1. */
export function verticalLineAt(x: number): CurvePoints {
  return [
    [x, 0],
    [x, 1],
  ]
}
