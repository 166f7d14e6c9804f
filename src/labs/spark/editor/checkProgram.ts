import { formatErrorSentences } from '../../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../engine/scenario/parse.ts'
import { toScenarioDocument, withScenarioFiles } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import { getLineageAndNextAction } from '../../../protocols/spark/program/resultCache.ts'
import { runWithinMainThreadWorkBudget } from '../../../protocols/spark/program/workBudget.ts'
import { sparkProgramOf } from '../../../protocols/spark/settings.ts'
import { recordRunInBackground } from '../../../store/session/trialRun.ts'
import { precomputeUserFunctionResults } from '../../../store/user-code/precompute.ts'
import type { SparkScenario } from '../typedRun.ts'

/**
 * Runs a scenario's program without faults, and returns the first error in the driver or in a task. A slow program runs
 * in a web worker. If `controller` is aborted, the promise may never settle, and its result must be ignored.
 */
export async function findSparkProgramError(
  scenario: SparkScenario,
  controller: AbortController,
  onProgress: (text: string) => void,
): Promise<UserCodeError | undefined> {
  try {
    // Run the program up to its first action. Validation would find an error in this part too, but without its line
    // number.
    runWithinMainThreadWorkBudget(() => getLineageAndNextAction(sparkProgramOf(scenario.config, scenario.files), []))
    const checked = validateScenario({ ...toScenarioDocument(scenario), actions: [{ do: 'submit' }] }, scenarioFormats)
    if (!checked.ok) return new UserCodeError(formatErrorSentences(checked.errors).join(' '))
    const trial = withScenarioFiles(checked.scenario, scenario.files)
    await precomputeUserFunctionResults(trial, controller, onProgress)
    if (!controller.signal.aborted) await recordRunInBackground(trial, controller.signal)
    // Yield to the browser, because the caller will now record and draw the run again. Doing both at once would freeze
    // the page for longer.
    await new Promise((resolve) => setTimeout(resolve))
    return undefined
  } catch (thrown) {
    return thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))
  }
}
