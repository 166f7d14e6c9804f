import { type Scenario, withChangeAtStep } from '../../engine/scenario/scenario.ts'
import { LABS } from '../../labs/registry.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { areSameKeySteps } from '../../store/session/firstChangedStep.ts'
import { loadLabsWithContents } from '../shell/labLoaders.ts'

/**
 * Adds `changed_at_step` to a branch of a built-in scenario that an earlier release saved. Such a file has the title and
 * the key steps of the built-in scenario, and the user's actions have `at_event`.
 */
export async function markSavedBranch(scenario: Scenario): Promise<Scenario> {
  const step = scenario.actions.find(({ at_event }) => at_event !== undefined)?.at_step
  if (step === undefined || scenario.beats === undefined || scenario.changed_at_step !== undefined) return scenario
  const [lab] = await loadLabsWithContents(LABS.filter(({ id }) => id === scenario.lab))
  const name = lab?.scenarios.find(({ title }) => title === scenario.title)?.name
  const original = name === undefined ? undefined : await loadBuiltInScenario(name)
  const isBranch = original?.ok === true && areSameKeySteps(original.scenario.beats, scenario.beats)
  return isBranch ? withChangeAtStep(scenario, step + 1) : scenario
}
