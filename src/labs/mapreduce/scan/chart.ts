import type { ChartModel, ChartPoint } from '../../../ui/chart/picture.ts'
import { LEAST_PERCENT } from './address.ts'
import { scanning_s, seeking_s, turningPoint, type Update } from './times.ts'

/** Six sample points per power of ten. */
const STEPS = [1, 1.5, 2, 3, 5, 7]
const PERCENTS = [0, 1, 2, 3, 4, 5]
  .flatMap((power) => STEPS.map((step) => Number((step * LEAST_PERCENT * 10 ** power).toPrecision(2))))
  .concat(100)

/**
 * Charts the time of both access methods against the percentage of updated records. Vertical lines mark the user's
 * setting and the break-even point.
 */
export function pictureOf(update: Update): ChartModel {
  const percents = [...new Set([...PERCENTS, update.percent])].sort((a, b) => a - b)
  const hours = (of: (update: Update) => number): readonly ChartPoint[] =>
    percents.map((percent) => [percent, of({ ...update, percent }) / 3600])
  const upright = (x: number): readonly ChartPoint[] => [
    [x, hours(scanning_s)[0]?.[1] ?? 0],
    [x, hours(seeking_s)[0]?.[1] ?? 0],
  ]
  const turn = turningPoint(update)
  return {
    title: 'Update time vs. percentage of records updated',
    x: { label: 'Records updated (%)', scale: 'log10', from: LEAST_PERCENT, to: 100 },
    y: { label: 'Time (hours)', scale: 'log10' },
    curves: [
      { name: 'Random access', points: hours(seeking_s), shape: 'line', tone: 'now', mark: 0 },
      { name: 'Sequential scan', points: hours(scanning_s), shape: 'line', tone: 'cat-2', mark: 1 },
      { name: 'Your setting', points: upright(update.percent), shape: 'line', tone: 'reference', mark: 0 },
      ...(turn > LEAST_PERCENT
        ? [{ name: 'Break-even', points: upright(turn), shape: 'line', tone: 'reference', mark: 1 } as const]
        : []),
    ],
  }
}
