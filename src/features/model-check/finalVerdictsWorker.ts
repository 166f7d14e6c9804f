import type { Scenario } from '../../engine/scenario/scenario.ts'
import { prepareScenario } from '../../protocols/prepareScenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'
import { serveWorkerTask } from '../../store/worker/serveWorkerTask.ts'
import { computeFinalVerdicts } from './finalVerdicts.ts'

/** Runs a scenario to its end twice: with the original code and with the modified code. */
export async function finalVerdictsWorkerTask(scenario: Scenario) {
  await prepareScenario(scenario)
  return computeFinalVerdicts(getLoadedProtocol(scenario.lab), scenario)
}

serveWorkerTask(finalVerdictsWorkerTask)
