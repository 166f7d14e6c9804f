import type { Scenario, ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { getCachedBuiltInScenario, hasKeyStepsOfOriginal } from '../loading/builtInScenarios.ts'
import { producesSameRun } from './editDescription.ts'
import type { SessionSnapshot } from './openRun.ts'

export const NO_CHANGE = Number.POSITIVE_INFINITY

type KeySteps = readonly ScenarioKeyStep[] | undefined

export const areSameKeySteps = (a: KeySteps, b: KeySteps): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/**
 * Returns the first step that differs from the run for which key steps were written, or `NO_CHANGE`. From that step
 * onward, their text may be false even if their checks pass.
 *
 * @param keySteps those of the scenario, or those of a lecture's stop.
 */
export function firstChangedStep({ scenario, tree, branch }: SessionSnapshot, keySteps = scenario.beats): number {
  const { changedAtStep } = tree.branch(branch)
  if (!areSameKeySteps(keySteps, scenario.beats)) return changedAtStep
  return isEditedBuiltIn(scenario) ? 0 : Math.min(changedAtStep, scenario.changed_at_step ?? NO_CHANGE)
}

/** A link to an edited built-in scenario has neither key steps nor `changed_at_step`. It inherits the key steps. */
function isEditedBuiltIn(scenario: Scenario): boolean {
  const original = getCachedBuiltInScenario(scenario.basedOn)
  return original !== undefined && hasKeyStepsOfOriginal(scenario) && !producesSameRun(scenario, original)
}
