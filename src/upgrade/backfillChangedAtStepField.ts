import { markScenarioChangedAtStep, type Scenario } from '../engine/scenario/scenario.ts'

/** Returns the built-in scenario that has the same lab and title as `scenario`, if there is one. */
export type BuiltInScenarioFinder = (scenario: Scenario) => Promise<Scenario | undefined>

/**
 * Adds `changed_at_step` to a file in which an earlier release saved a changed run of a built-in scenario. Such a file
 * has the title and key steps of the built-in scenario, and user actions with an `at_event` field.
 */
export async function backfillChangedAtStepField(
  scenario: Scenario,
  findBuiltIn: BuiltInScenarioFinder,
): Promise<Scenario> {
  const step = scenario.actions.find(({ at_event }) => at_event !== undefined)?.at_step
  if (step === undefined || scenario.beats === undefined || scenario.changed_at_step !== undefined) return scenario
  const isBranch = JSON.stringify((await findBuiltIn(scenario))?.beats) === JSON.stringify(scenario.beats)
  return isBranch ? markScenarioChangedAtStep(scenario, step + 1) : scenario
}
