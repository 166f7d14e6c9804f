import { areSameKeySteps, findFirstOutdatedStep } from '../../narration/story/editDescription.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import type { SessionSnapshot } from './openRun.ts'

export const NO_CHANGED_STEP = Infinity

/**
 * Key steps are written for one particular run. Returns the first step at which the current run differs from that run,
 * or `NO_CHANGED_STEP`. From that step onward, the headlines of the key steps may be false.
 *
 * @param keySteps the key steps from the scenario file, or the key steps that a lecture defines for this run.
 */
export function firstStepChangedByUser({ scenario, tree, branch }: SessionSnapshot, keySteps = scenario.beats): number {
  const { changedAtStep } = tree.branch(branch)
  if (!areSameKeySteps(keySteps, scenario.beats)) return changedAtStep
  return Math.min(changedAtStep, findFirstOutdatedStep(scenario, getCachedBuiltInScenario(scenario.basedOn)))
}
