import {
  type DatabaseUpdateWorkload,
  scanVsSeekBreakEvenPercent,
  sequentialScanSeconds,
  totalRandomAccessSeconds,
} from '../../../../page-models/mapreduce/scan/accessTimes.ts'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'
import { formatReadableDuration, formatTwoSignificantDigits } from '../../../../ui/page/formatQuantities.ts'

/** Returns a few sentences that compare random access with a sequential scan. */
export function describeAccessTimes(update: DatabaseUpdateWorkload): readonly string[] {
  const [seeking, scanning] = [totalRandomAccessSeconds(update), sequentialScanSeconds(update)]
  const factor = formatTwoSignificantDigits(Math.max(seeking / scanning, scanning / seeking))
  const wins = factor === '1' ? 'about the same time' : `${factor} times as ${seeking > scanning ? 'fast' : 'slow'}`
  return [
    `Updating ${formatChartNumber(update.percent)}% of the records by random access takes ${formatReadableDuration(seeking)}.`,
    `A sequential scan of all records takes ${formatReadableDuration(scanning)}: ${wins}.`,
    `The scan is faster if more than ${formatTwoSignificantDigits(scanVsSeekBreakEvenPercent(update))}% of the records change.`,
  ]
}
