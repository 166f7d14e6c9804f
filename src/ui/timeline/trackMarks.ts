import { numberMilestones } from '../../engine/record/milestoneNames.ts'
import type { LocatedKeyStep } from '../../scene/beats.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { keyStepsOfRun } from '../../store/beats.ts'
import type { OpenRun } from '../../store/opened.ts'
import { eventWords } from './words.ts'

/** A labeled point on the track. */
export interface TrackMark {
  readonly step: number
  readonly label: string
}

const MAX_LABEL_LENGTH = 22

/** Returns a labeled marker for each key step, and a final marker at the end of a complete run. */
export function keyStepMarks(opened: OpenRun): TrackMark[] {
  return labeledMarks(opened, keyStepsOfRun(opened), summaryStep(opened))
}

/** The step that shows the summary. A challenge has none, and neither has a run that is still being recorded. */
export function summaryStep({ recording, length, scenario }: OpenRun): number | undefined {
  return recording.complete && length > 0 && scenario.goal === undefined ? length : undefined
}

type RecordedRun = Pick<OpenRun, 'recording' | 'protocol'>

/**
 * Like `getKeyStepMarkers`, but takes only values that do not change with the cursor, so that a caller can memoize the
 * result.
 */
export function labeledMarks(
  run: RecordedRun,
  keySteps: readonly LocatedKeyStep[],
  summaryAt: number | undefined,
): TrackMark[] {
  const labels = new Map(keySteps.map((placed) => [placed.step, labelOf(run, placed)]))
  if (summaryAt !== undefined) labels.set(summaryAt, 'Summary')
  return [...labels].map(([step, label]) => ({ step, label }))
}

function labelOf({ recording, protocol }: RecordedRun, { step, beat }: LocatedKeyStep): string {
  if (beat.label !== undefined) return beat.label
  const event = recording.step(step)
  if (event === undefined) return 'Start'
  const isAction = event.kind !== 'message' && event.kind !== 'timer'
  const action = isAction ? eventWords(event, protocol).replace(/^node /, 'Node ') : undefined
  if (action !== undefined && action.length <= MAX_LABEL_LENGTH) return action
  const milestone = numberMilestones(recording.milestones).find((one) => one.step === step)
  return milestone?.label ?? `Step ${formatStepNumber(recording, step)}`
}
