import { duplicateFieldWarnings } from '../engine/scenario/duplicateFields.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import type { ScenarioLintWarning } from '../engine/scenario/warning.ts'
import { scenarioFormats } from '../narration/registry.ts'

/**
 * Returns the probable mistakes in a valid scenario. The lab's protocol must be loaded.
 *
 * @param source the JSON text that the scenario was read from, if any.
 */
export function findScenarioWarnings(scenario: Scenario, source = ''): ScenarioLintWarning[] {
  return [...duplicateFieldWarnings(source), ...(scenarioFormats[scenario.lab]?.warnings?.(scenario) ?? [])]
}
