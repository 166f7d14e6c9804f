import type { Scenario } from '../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'

/**
 * Runs the user's functions (such as map and reduce, or a Spark program) in a worker and caches their results, so that
 * slow functions do not block the page. Returns undefined if there is nothing to wait for.
 *
 * Both the caller and the user can abort `controller`. The scenario must not be run after an abort.
 *
 * @param onProgress receives the progress as text. Without it, a notice shows the progress and a Cancel button.
 */
export function precomputeUserFunctionResults(
  scenario: Scenario,
  controller: AbortController,
  onProgress?: (text: string) => void,
): Promise<void> | undefined {
  const { userCode } = getLoadedProtocol(scenario.lab).format
  if (userCode === undefined || userCode.isReady(scenario)) return undefined
  return import('./runInWorker.ts')
    .then(({ runUserFunctionsInWorker }) => runUserFunctionsInWorker(scenario, userCode, controller, onProgress))
    .then((results) => {
      // `results` is undefined if no worker could start. The functions then run on the main thread, with the same time
      // and memory limits.
      if (!controller.signal.aborted) userCode.adopt(scenario, results)
    })
}
