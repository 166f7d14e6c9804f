import type { SimulationResult } from '../engine/run/result.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'

/** Repeats a result's warnings on standard error, where they are not lost among the other fields. */
export function printRunWarnings(scenario: Scenario, { warnings = [] }: SimulationResult): void {
  const { userCode } = getLoadedProtocol(scenario.lab).format
  for (const warning of warnings)
    console.error(`Warning: ${userCode?.formatWarning?.(warning, scenario) ?? warning.text}`)
}
