import { stableNamesOfSteps } from '../run/stableNamesOfSteps.ts'
import type { ScenarioKeyStep } from '../scenario/scenario.ts'
import { addNumbersToRepeatedMilestones } from './milestoneNames.ts'
import type { Recording } from './recording.ts'

/**
 * Returns the step number of each key step (a moment at which a lecture stops). An entry is undefined if the run has no
 * milestone or event with the key step's name.
 *
 * @param byEvent Whether to match event names too. This is slow, because it computes the name of every event in the
 * run.
 */
export function findStepNumbersOfKeySteps(
  recording: Recording,
  keySteps: readonly ScenarioKeyStep[],
  byEvent: boolean,
): (number | undefined)[] {
  const steps = new Map(addNumbersToRepeatedMilestones(recording.milestones).map(({ id, step }) => [id, step]))
  steps.set('start', 0)
  if (recording.complete) steps.set('end', recording.length)
  if (byEvent && keySteps.some(({ at }) => !steps.has(at))) {
    stableNamesOfSteps(recording).forEach((name, i) => {
      if (!steps.has(name)) steps.set(name, i + 1)
    })
  }
  return keySteps.map(({ at }) => steps.get(at))
}

/** Returns one warning for each key step that a complete recording does not reach. */
export function unreachedKeyStepWarnings(recording: Recording, keySteps: readonly ScenarioKeyStep[]): string[] {
  const steps = findStepNumbersOfKeySteps(recording, keySteps, true)
  return keySteps.flatMap(({ at }, i) =>
    steps[i] === undefined
      ? [`beats[${i}].at: this run has no milestone or event ${JSON.stringify(at)}, so the key step is skipped.`]
      : [],
  )
}
