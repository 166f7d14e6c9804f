import { type Scenario, withScenarioFiles } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol, loadProtocol } from './registry.ts'

export interface ScenarioEnvironment {
  /** Reads a file that the scenario names. Not needed if the scenario already has its `files`. */
  readFile?(name: string): Promise<string>
  /** Returns the time in milliseconds. If this function is given, user functions also have a time limit. */
  now?(): number
}

/**
 * Loads everything that a run needs, because a run is synchronous: the protocol, the sandbox for user functions, and the
 * files that the scenario names. The page, every worker, the command line and the library call this before they run.
 */
export async function prepareScenario(
  scenario: Scenario,
  { readFile, now }: ScenarioEnvironment = {},
): Promise<Scenario> {
  await loadProtocol(scenario.lab)
  const { format } = getLoadedProtocol(scenario.lab)
  await format.prepare?.(scenario, now)
  const names = format.files?.(scenario) ?? []
  if (readFile === undefined || names.length === 0) return scenario
  const texts = await Promise.all(names.map(async (name) => [name, await readFile(name)] as const))
  return withScenarioFiles(scenario, Object.fromEntries(texts))
}
