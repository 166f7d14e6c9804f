import { formatWithSeparators } from '../engine/text/plural.ts'
import type { StepToTimelinePositionMapping } from './timeline/stepAxis.ts'

/**
 * Formats a step number for display. Background events (such as regular heartbeats) get no whole number: the second one
 * after step 8 is shown as "8.2". Links, files and embed messages use the raw index `step` instead.
 */
export function formatStepNumber(positions: StepToTimelinePositionMapping, step: number): string {
  const position = positions.timelinePositionOf(step)
  const whole = Math.floor(position)
  // Each step formats many numbers, and `toLocaleString` is slow.
  const number = whole < 1000 ? String(whole) : formatWithSeparators(whole)
  return position === whole ? number : `${number}.${step - positions.stopAt(whole)}`
}
