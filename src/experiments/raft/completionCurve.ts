import { createArray } from '../../engine/text/collections.ts'
import type { CurvePoints } from '../experiment.ts'

const INTERVALS = 200

/**
 * Returns the fraction of trials that have finished by each time up to `end`. Trials that never finish have no entry in
 * `times`, so the curve may stay below 1.
 */
export const fractionFinishedOverTime = (times: readonly number[], trials: number, end: number): CurvePoints =>
  createArray(INTERVALS + 1, (i) => {
    const by = end * (i / INTERVALS)
    return [by, times.filter((time) => time <= by).length / trials]
  })
