import type { MessageRecord } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { hasKeySteps, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import type { SteppingMode } from '../../../store/player/stops.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'

/** The text of the counter, such as "Key step 6" and "of 8". */
export interface StepCounterText {
  readonly position: string
  readonly total?: string
}

/** Formats the current position as All messages mode counts it, such as "Step 8 of 16". */
export function formatStepPosition({ recording, cursor, length }: LoadedRun): string {
  return `Step ${formatStepNumber(recording, cursor)} of ${formatStepNumber(recording, length)}`
}

/** Returns the counter text for a step. Counts only the steps at which the → key stops in the given mode. */
export function getStepCounterText(opened: LoadedRun, mode: SteppingMode, step: number): StepCounterText {
  const { recording, length } = opened
  if (step > 0 && step === length && recording.complete) return { position: 'End of run' }
  const keySteps = mode === 'keySteps' ? distinctItems(keyStepsOfRun(opened).map((keyStep) => keyStep.step)) : []
  const isWaiting = mode === 'keySteps' && opened.isRecording && hasKeySteps(opened)
  if (keySteps.length === 0 && !isWaiting) {
    return { position: `Step ${formatStepNumber(recording, step)}`, total: `of ${formatStepNumber(recording, length)}` }
  }
  const reached = keySteps.filter((keyStep) => keyStep <= step).length
  // The summary at the end is a stop on the timeline too.
  const stops = new Set(recording.complete ? [...keySteps, length] : keySteps).size
  const total = Math.max(stops, isWaiting ? (opened.scenario.beats?.length ?? 0) : 0)
  if (keySteps.includes(step)) return { position: `Step ${reached}`, total: `of ${total}` }
  return { position: reached === 0 ? 'Before step 1' : `After step ${reached}` }
}

/** Formats the position within an opened step. Messages that a node sends at once are counted together. */
export function formatMessagePosition(messages: readonly MessageRecord[], step: number): string {
  const last = messages.findLastIndex(({ sentStep }) => sentStep <= step)
  const first = messages.findIndex(({ sentStep }) => sentStep === messages[last]?.sentStep)
  const position = first === last ? `message ${last + 1}` : `messages ${first + 1}–${last + 1}`
  return `${position} of ${messages.length}`
}
