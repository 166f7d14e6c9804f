import type { Scenario } from '../../engine/scenario/scenario.ts'
import { LABS } from '../../labs/registry.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { loadLabsWithContents } from '../shell/labLoaders.ts'

/** Loads the built-in scenario that has the same lab and title as `scenario`, if there is one. */
export async function findBuiltInScenarioByTitle(scenario: Scenario): Promise<Scenario | undefined> {
  const [lab] = await loadLabsWithContents(LABS.filter(({ id }) => id === scenario.lab))
  const name = lab?.scenarios.find(({ title }) => title === scenario.title)?.name
  const loaded = name === undefined ? undefined : await loadBuiltInScenario(name)
  return loaded?.ok ? loaded.scenario : undefined
}
