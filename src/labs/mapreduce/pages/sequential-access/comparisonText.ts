import { formatChartNumber } from '../../../../ui/chart/chartModel.ts'
import { formatHumanDuration, formatTwoDigits } from '../../../../ui/page/formatQuantities.ts'
import { breakEvenPercent, randomAccessSeconds, sequentialScanSeconds, type UpdateWorkload } from './accessTimes.ts'

/** Returns a few sentences that compare random access with a sequential scan. */
export function describeAccessTimes(update: UpdateWorkload): readonly string[] {
  const [seeking, scanning] = [randomAccessSeconds(update), sequentialScanSeconds(update)]
  const factor = formatTwoDigits(Math.max(seeking / scanning, scanning / seeking))
  const wins = factor === '1' ? 'about the same time' : `${factor} times as ${seeking > scanning ? 'fast' : 'slow'}`
  return [
    `Updating ${formatChartNumber(update.percent)}% of the records by random access takes ${formatHumanDuration(seeking)}.`,
    `A sequential scan of all records takes ${formatHumanDuration(scanning)}: ${wins}.`,
    `The scan is faster if more than ${formatTwoDigits(breakEvenPercent(update))}% of the records change.`,
  ]
}
