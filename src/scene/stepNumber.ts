import type { StepToPositionMapping } from './timeline/stepAxis.ts'

/**
 * The number of a step on the page. It counts only the steps that → visits, so the second background event after step 8
 * is "8.2". Links, files and embed messages use the raw number instead.
 */
export function formatStepNumber(positions: StepToPositionMapping, step: number): string {
  const position = positions.timelinePositionOf(step)
  const whole = Math.floor(position)
  const number = whole.toLocaleString('en')
  return position === whole ? number : `${number}.${step - positions.stopAt(whole)}`
}
