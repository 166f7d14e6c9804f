import type { Scenario, ScenarioAction } from '../engine/scenario/scenario.ts'
import { editScenarioConfig } from '../store/session/editConfig.ts'
import { editScenario } from '../store/session/editScenario.ts'

/** A cursor beyond the end of any run, which selects its last step. */
export const LAST_STEP_CURSOR = Number.MAX_SAFE_INTEGER

/** Runs the changed scenario and shows its last step. `setting` names the change in error messages and in Undo. */
export function editScenarioAndShowLastStep<Config, Action extends ScenarioAction = ScenarioAction>(
  setting: string,
  change: (scenario: Scenario<Config, Action>) => Scenario,
): void {
  editScenario(setting, change, LAST_STEP_CURSOR)
}

/** Like `editScenarioAndShowLastStep`, for a change of some values in the scenario's `config`. */
export function editConfigAndShowLastStep<Config extends object>(setting: string, values: Partial<Config>): void {
  editScenarioConfig(setting, values, LAST_STEP_CURSOR)
}

/**
 * Reruns the scenario with the given pseudocode lines disabled and all other lines enabled, and shows the last step.
 */
export function disableCodeLinesAndShowLastStep(...lines: string[]): void {
  editScenarioAndShowLastStep('the pseudocode', (old) => ({ ...old, without: lines }))
}
