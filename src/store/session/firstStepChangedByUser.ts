import type { Scenario, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { getCachedBuiltInScenario, hasSameKeyStepsAsBuiltIn } from '../loading/builtInScenarios.ts'
import { producesSameRun } from './editDescription.ts'
import type { SessionSnapshot } from './openRun.ts'

export const NO_CHANGED_STEP = Infinity

type KeySteps = readonly ScenarioKeyStep[] | undefined

export const areSameKeySteps = (a: KeySteps, b: KeySteps): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/**
 * Key steps are written for one particular run. Returns the first step at which the current run differs from that run,
 * or `NO_CHANGED_STEP`. From that step onward, the headlines of the key steps may be false.
 *
 * @param keySteps the key steps from the scenario file, or the key steps that a lecture defines for this run.
 */
export function firstStepChangedByUser({ scenario, tree, branch }: SessionSnapshot, keySteps = scenario.beats): number {
  const { changedAtStep } = tree.branch(branch)
  if (!areSameKeySteps(keySteps, scenario.beats)) return changedAtStep
  return isEditedBuiltIn(scenario) ? 0 : Math.min(changedAtStep, scenario.changed_at_step ?? NO_CHANGED_STEP)
}

/**
 * Whether the scenario is an edited built-in scenario that still has the original's key steps. This compares the two
 * scenarios instead of reading `changed_at_step`, because a scenario from a link lacks that field.
 */
function isEditedBuiltIn(scenario: Scenario): boolean {
  const original = getCachedBuiltInScenario(scenario.basedOn)
  return original !== undefined && hasSameKeyStepsAsBuiltIn(scenario) && !producesSameRun(scenario, original)
}
