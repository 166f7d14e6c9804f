import { sort } from 'd3-array'
import {
  type DatabaseUpdateWorkload,
  scanVsSeekBreakEvenPercent,
  sequentialScanSeconds,
  totalRandomAccessSeconds,
} from '../../../../page-models/mapreduce/scan/accessTimes.ts'
import { MIN_UPDATED_PERCENT } from '../../../../page-models/mapreduce/scan/urlState.ts'
import type { ChartModel, ChartPoint } from '../../../../ui/chart/chartModel.ts'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'

/** The x values to plot within each power of ten, such as 0.1, 0.15, 0.2, 0.3, 0.5 and 0.7. */
const STEPS = [1, 1.5, 2, 3, 5, 7]
const PERCENTS = [0, 1, 2, 3, 4, 5]
  .flatMap((power) => STEPS.map((step) => Number((step * MIN_UPDATED_PERCENT * 10 ** power).toPrecision(2))))
  .concat(100)

/**
 * Charts the time of both access methods against the percentage of updated records. Vertical lines mark the user's
 * setting and the break-even point.
 */
export function buildAccessTimeChart(update: DatabaseUpdateWorkload): ChartModel {
  const percents = sort(new Set([...PERCENTS, update.percent]))
  const hours = (of: (update: DatabaseUpdateWorkload) => number): readonly ChartPoint[] =>
    percents.map((percent) => [percent, of({ ...update, percent }) / 3600])
  const breakEven = scanVsSeekBreakEvenPercent(update)
  return {
    title: 'Update time vs. percentage of records updated',
    x: { label: 'Records updated (%)', scale: 'log10', from: MIN_UPDATED_PERCENT, to: 100 },
    y: { label: 'Time (hours)', scale: 'log10' },
    curves: [
      { name: 'Random access', points: hours(totalRandomAccessSeconds), shape: 'line', tone: 'now', mark: 0 },
      { name: 'Sequential scan', points: hours(sequentialScanSeconds), shape: 'line', tone: 'cat-2', mark: 1 },
      createVerticalLine('Your setting', update.percent),
      ...(breakEven > MIN_UPDATED_PERCENT ? [createVerticalLine('Break-even', breakEven, 1)] : []),
    ],
  }
}
