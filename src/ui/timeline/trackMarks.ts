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
  const label = beat.label ?? numberMilestones(recording.milestones).find((one) => one.step === step)?.label
  if (label !== undefined) return label
  const event = recording.step(step)
  if (event === undefined) return 'Start'
  const words = eventWords(event, protocol).replace(/^node /, 'Node ')
  const isAction = event.kind !== 'message' && event.kind !== 'timer'
  return isAction && words.length <= MAX_LABEL_LENGTH ? words : `Step ${formatStepNumber(recording, step)}`
}
