import { numberRepeatedMilestones } from '../../../engine/record/milestoneNames.ts'
import type { KeyStepWithStepNumber } from '../../../scene/keyStepClaims.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { describeStepEvent } from '../timelineText.ts'

/** A labeled point on the track. */
export interface TimelineSliderMarker {
  readonly step: number
  readonly label: string
}

const MAX_LABEL_LENGTH = 22

/** The step that shows the summary. A challenge has none, and neither has a run that is still being recorded. */
export function getStepShowingSummary({ recording, length, scenario }: LoadedRun): number | undefined {
  return recording.complete && length > 0 && scenario.goal === undefined ? length : undefined
}

type RecordedRun = Pick<LoadedRun, 'recording' | 'protocol'>

/**
 * Like `getKeyStepMarkers`, but takes only values that do not change with the cursor, so that a caller can memoize the
 * result.
 */
export function buildKeyStepMarkers(
  run: RecordedRun,
  keySteps: readonly KeyStepWithStepNumber[],
  summaryAt: number | undefined,
): TimelineSliderMarker[] {
  const labels = new Map(keySteps.map((placed) => [placed.step, labelOf(run, placed)]))
  if (summaryAt !== undefined) labels.set(summaryAt, 'Summary')
  return [...labels].map(([step, label]) => ({ step, label }))
}

function labelOf({ recording, protocol }: RecordedRun, { step, beat }: KeyStepWithStepNumber): string {
  if (beat.label !== undefined) return beat.label
  const event = recording.step(step)
  if (event === undefined) return 'Start'
  const isAction = event.kind !== 'message' && event.kind !== 'timer'
  const action = isAction ? describeStepEvent(event, protocol).replace(/^node /, 'Node ') : undefined
  if (action !== undefined && action.length <= MAX_LABEL_LENGTH) return action
  const milestone = numberRepeatedMilestones(recording.milestones).find((item) => item.step === step)
  return milestone?.label ?? `Step ${formatStepNumber(recording, step)}`
}
