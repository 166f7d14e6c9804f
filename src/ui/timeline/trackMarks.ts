import { numberMilestones } from '../../engine/record/milestoneNames.ts'
import type { PlacedBeat } from '../../scene/beats.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { beatsOf } from '../../store/beats.ts'
import type { Opened } from '../../store/opened.ts'
import { eventWords } from './words.ts'

/** A labeled point on the track. */
export interface TrackMark {
  readonly step: number
  readonly label: string
}

const MAX_LABEL_LENGTH = 22

/** The key steps with their labels, and a last mark at the end of a complete run. */
export function keyStepMarks(opened: Opened): TrackMark[] {
  const { recording, length, scenario } = opened
  const labels = new Map(beatsOf(opened).map((placed) => [placed.step, labelOf(opened, placed)]))
  if (recording.complete && length > 0 && scenario.goal === undefined) labels.set(length, 'Summary')
  return [...labels].map(([step, label]) => ({ step, label }))
}

function labelOf({ recording, protocol }: Opened, { step, beat }: PlacedBeat): string {
  if (beat.label !== undefined) return beat.label
  const event = recording.step(step)
  if (event === undefined) return 'Start'
  const isAction = event.kind !== 'message' && event.kind !== 'timer'
  const action = isAction ? eventWords(event, protocol).replace(/^node /, 'Node ') : undefined
  if (action !== undefined && action.length <= MAX_LABEL_LENGTH) return action
  const milestone = numberMilestones(recording.milestones).find((one) => one.step === step)
  return milestone?.label ?? `Step ${formatStepNumber(recording, step)}`
}
