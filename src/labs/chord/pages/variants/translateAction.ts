import type { Recording } from '../../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../../engine/record/step.ts'
import { isMessageAction } from '../../../../engine/run/commonActions.ts'
import type { ScenarioAction } from '../../../../engine/scenario/scenario.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import type { ChordMessage, ChordState } from '../../../../protocols/chord/messages.ts'
import type { StepsGroupedByAction } from '../../../../scene/timeline/runAlignment.ts'
import { chordMessageComparisonKey } from './messageSignature.ts'

/**
 * A run whose steps are grouped by the scenario's scripted actions. Each group is called a part. It contains the steps
 * from one action up to the next.
 */
export interface ChordRunWithStepGroups {
  readonly scenario: ChordScenario
  readonly recording: Recording<ChordState>
  readonly parts: StepsGroupedByAction
}

/**
 * Maps a user action from one run to another run of the same scenario. Both runs are divided into parts, one per
 * scripted action.
 *
 * An action on a message is applied to the matching message. For example, the second notify from node 50 to node 58 in
 * part 3 maps to the second such message in part 3 of the other run.
 *
 * Any other action happens the same number of steps into the same part. If the part had already finished in the
 * original run, the action happens at the end of the part.
 *
 * @param earliest the step of the previously mapped action, so that the actions keep their order.
 *
 * @returns undefined if the other run sends no matching message.
 */
export function mapUserActionToOtherRun<Action extends ScenarioAction>(
  action: Action,
  from: ChordRunWithStepGroups,
  to: ChordRunWithStepGroups,
  earliest: number,
): Action | undefined {
  const fork = action.at_step ?? 0
  if (!isMessageAction(action)) {
    return { ...action, at_step: Math.max(earliest, findCorrespondingStep(fork, from, to)) }
  }
  const original = from.recording.message(action.message)
  if (original === undefined) return undefined
  const part = partOfStep(original.sentStep, from.parts)
  const occurrence = findSimilarMessages(original, part, from).indexOf(original)
  const found = findSimilarMessages(original, part, to)[occurrence]
  if (found === undefined) return undefined
  const last = Math.min(found.endStep - 1, to.recording.length)
  const at_step = Math.min(last, Math.max(earliest, found.sentStep + fork - original.sentStep))
  return at_step < Math.max(earliest, found.sentStep) ? undefined : { ...action, message: found.id, at_step }
}

/**
 * Returns the messages that match `original` in sender, receiver, kind and main arguments, in the order they were sent.
 * Searches only the steps of one scripted action (`part`).
 */
function findSimilarMessages(
  original: MessageRecord,
  part: number,
  { recording, parts }: ChordRunWithStepGroups,
): MessageRecord[] {
  const signature = chordMessageComparisonKey(original.message as ChordMessage)
  const begin = part === 0 ? 0 : (parts[part]?.[0] ?? Number.POSITIVE_INFINITY)
  const end = parts.slice(part + 1).find((stops) => stops.length > 0)?.[0] ?? Number.POSITIVE_INFINITY
  return recording.messages.filter(
    ({ from, to, message, sentStep }) =>
      from === original.from &&
      to === original.to &&
      begin <= sentStep &&
      sentStep < end &&
      chordMessageComparisonKey(message as ChordMessage) === signature,
  )
}

function findCorrespondingStep(step: number, from: ChordRunWithStepGroups, to: ChordRunWithStepGroups): number {
  const part = partOfStep(step, from.parts)
  const stops = to.parts[part] ?? []
  const done = isActionFinished(step, part, from)
    ? stops.length
    : (from.parts[part] ?? []).filter((stop) => stop <= step).length
  return stops[Math.min(done, stops.length) - 1] ?? to.parts.slice(0, part).flat().at(-1) ?? 0
}

/**
 * Returns whether a scripted action has finished by this step. It has finished if no message is in flight and the
 * action causes no further steps.
 */
function isActionFinished(step: number, part: number, { recording, parts, scenario }: ChordRunWithStepGroups): boolean {
  if (recording.inFlightAt(step).length > 0) return false
  const later = (parts[part] ?? []).filter((stop) => stop > step)
  return !later.some((stop) => {
    const action = recording.step(stop)?.action
    return action !== undefined && scenario.actions[action]?.at_step === undefined
  })
}

/** Returns the index of the part that contains a step. A part is the steps of one scripted action. */
function partOfStep(step: number, parts: StepsGroupedByAction): number {
  const part = parts.findLastIndex((stops) => (stops[0] ?? Number.POSITIVE_INFINITY) <= step)
  return Math.max(0, part)
}
