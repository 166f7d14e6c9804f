import { roundedText, timeText } from '../../../ui/amounts.ts'
import { numberText } from '../../../ui/chart/picture.ts'
import { scanning_s, seeking_s, turningPoint, type Update } from './times.ts'

/** Returns a few sentences that compare random access with a sequential scan. */
export function comparison(update: Update): readonly string[] {
  const [seeking, scanning] = [seeking_s(update), scanning_s(update)]
  const factor = roundedText(Math.max(seeking / scanning, scanning / seeking))
  const wins = factor === '1' ? 'about the same time' : `${factor} times as ${seeking > scanning ? 'fast' : 'slow'}`
  return [
    `Updating ${numberText(update.percent)}% of the records by random access takes ${timeText(seeking)}.`,
    `A sequential scan of all records takes ${timeText(scanning)}: ${wins}.`,
    `The scan is faster if more than ${roundedText(turningPoint(update))}% of the records change.`,
  ]
}
