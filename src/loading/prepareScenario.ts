import { remapUserActionsByEventName } from '../engine/run/realignActions.ts'
import type { Scenario, ScenarioAction } from '../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { upgradeExampleCode } from '../upgrade/upgradeExampleCode.ts'
import { upgradeScenarioFile } from '../upgrade/upgradeFile.ts'
import { loadScenarioDependencies, type ScenarioLoadingOptions } from './loadScenarioDependencies.ts'

/** The differences between the page, the command line and the library. */
export interface ScenarioEnvironment extends ScenarioLoadingOptions {
  /** Is called before the scenario is first simulated, and throws to refuse it. */
  beforeSimulation?(scenario: Scenario): void | Promise<void>
  /** True for a file of this release, which needs neither an upgrade nor the download of the upgrade's code. */
  readonly isBuiltIn?: boolean
}

/** A scenario in today's format that is ready to run. */
export interface PreparedScenario {
  readonly scenario: Scenario
  /** A sentence for each user action of an earlier release that moved to another step. */
  readonly conversions: readonly string[]
  /** The user actions that were saved after an event that no longer occurs. They keep their step numbers. */
  readonly strays: readonly ScenarioAction[]
  /** The first user action that is not at its event, if there are too many actions to move. */
  readonly firstMisplaced?: ScenarioAction
}

/**
 * Makes a scenario that has been read ready to run, and applies the upgrades that need its run. Rejects if a step
 * fails, because a scenario that is only partly upgraded could silently give another run.
 */
export async function prepareScenario(written: Scenario, environment: ScenarioEnvironment): Promise<PreparedScenario> {
  const { isBuiltIn, beforeSimulation } = environment
  const runnable = await loadScenarioDependencies(isBuiltIn ? written : await upgradeExampleCode(written), environment)
  await beforeSimulation?.(runnable)
  const { scenario, lines } = isBuiltIn ? { scenario: runnable, lines: [] } : await upgradeScenarioFile(runnable)
  return { ...remapUserActionsByEventName(getLoadedProtocol(scenario.lab), scenario), conversions: lines }
}
