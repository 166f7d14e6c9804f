import { type Scenario, withScenarioFiles } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol, loadProtocol } from '../narration/registry.ts'

export interface ScenarioLoadingOptions {
  /** Reads a file that the scenario names. Not needed if the scenario already has its `files`. */
  readFile?(name: string): Promise<string>
  /**
   * Returns the time in milliseconds. If it is given, the scenario's own JavaScript functions are stopped when they run
   * too long.
   */
  now?(): number
}

/**
 * Loads everything that a run needs: the protocol, the sandbox for the scenario's own functions, and the files that the
 * scenario names. Call it before every run, because a run is synchronous and cannot load anything itself.
 */
export async function loadScenarioDependencies(
  scenario: Scenario,
  { readFile, now }: ScenarioLoadingOptions = {},
): Promise<Scenario> {
  await loadProtocol(scenario.lab)
  const { format } = getLoadedProtocol(scenario.lab)
  await format.prepare?.(scenario, now)
  const names = format.files?.(scenario) ?? []
  if (readFile === undefined || names.length === 0) return scenario
  const texts = await Promise.all(names.map(async (name) => [name, await readFile(name)] as const))
  return withScenarioFiles(scenario, Object.fromEntries(texts))
}
