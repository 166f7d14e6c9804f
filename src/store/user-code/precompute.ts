import type { Scenario } from '../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'

/**
 * Runs the slow user functions of a prepared scenario in a worker, so that the page finds their results in its cache and
 * never waits for them. Returns undefined if the scenario can run at once. If the controller is aborted, by the
 * caller or by the user, the scenario must not be run.
 */
export function precomputeUserFunctions(scenario: Scenario, controller: AbortController): Promise<void> | undefined {
  const { userCode } = getLoadedProtocol(scenario.lab).format
  if (userCode === undefined || userCode.isReady(scenario)) return undefined
  return import('./runInWorker.ts')
    .then(({ runUserFunctionsInWorker }) => runUserFunctionsInWorker(scenario, controller))
    .then((results) => {
      // Without a worker there are no results. The functions then run on the page, within the same limits.
      if (!controller.signal.aborted) userCode.adopt(scenario, results)
    })
}
