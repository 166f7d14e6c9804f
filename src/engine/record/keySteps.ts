import { eventNames } from '../run/eventNames.ts'
import type { Beat } from '../scenario/scenario.ts'
import { numberMilestones } from './milestoneNames.ts'
import type { Recording } from './recording.ts'

/**
 * The step of each key step, or undefined where the run has no such milestone or event.
 *
 * @param byEvent whether to look for event names, too. That names every event of the run, which takes time.
 */
export function resolveKeySteps(
  recording: Recording<unknown>,
  keySteps: readonly Beat[],
  byEvent: boolean,
): (number | undefined)[] {
  const steps = new Map<string, number>()
  for (const { id, releasedLabel, step } of numberMilestones(recording.milestones)) {
    if (releasedLabel !== undefined) steps.set(releasedLabel, step)
    steps.set(id, step)
  }
  steps.set('start', 0)
  if (recording.complete) steps.set('end', recording.length)
  if (byEvent && keySteps.some(({ at }) => !steps.has(at))) {
    eventNames(recording).forEach((name, i) => {
      if (!steps.has(name)) steps.set(name, i + 1)
    })
  }
  return keySteps.map(({ at }) => steps.get(at))
}

/** One warning for each key step that a complete recording does not reach. */
export function unresolvedKeyStepWarnings(recording: Recording<unknown>, keySteps: readonly Beat[]): string[] {
  const steps = resolveKeySteps(recording, keySteps, true)
  return keySteps.flatMap(({ at }, i) =>
    steps[i] === undefined
      ? [`beats[${i}].at: this run has no milestone or event ${JSON.stringify(at)}, so the key step is skipped.`]
      : [],
  )
}
