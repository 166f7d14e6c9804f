import { simulate } from '../../engine/run/simulation.ts'
import type { UserCodeProgressReport } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { serveWorkerTask } from '../worker/serveWorkerTask.ts'

/** Returns the results of a scenario's user functions. */
export async function precomputeUserFunctionsTask(
  scenario: Scenario,
  report: (progress: UserCodeProgressReport) => void,
): Promise<unknown> {
  await loadScenarioDependencies(scenario, { now: () => performance.now() })
  const protocol = getLoadedProtocol(scenario.lab)
  // If a line of pseudocode is disabled or changed, the user's functions may get different inputs. Simulate the run to
  // find those inputs.
  const isMutated = (scenario.without?.length ?? 0) + Object.keys(scenario.instead ?? {}).length > 0
  if (isMutated) simulate(protocol, scenario)
  return protocol.format.userCode?.precompute(scenario, report)
}

serveWorkerTask(precomputeUserFunctionsTask)
