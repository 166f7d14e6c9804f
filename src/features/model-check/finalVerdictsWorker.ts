import type { Scenario } from '../../engine/scenario/scenario.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { serveWorkerTask } from '../../store/worker/serveWorkerTask.ts'
import { compareVerdictsForCodeChange } from './finalVerdicts.ts'

/** Runs a scenario to its end twice: with the original code and with the modified code. */
export async function compareVerdictsInWorker(scenario: Scenario) {
  await loadScenarioDependencies(scenario)
  return compareVerdictsForCodeChange(getLoadedProtocol(scenario.lab), scenario)
}

serveWorkerTask(compareVerdictsInWorker)
