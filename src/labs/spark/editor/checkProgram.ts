import { validateScenario } from '../../../engine/scenario/parse.ts'
import { toScenarioDocument, withScenarioFiles } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { formatErrorSentences } from '../../../engine/scenario/validationError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import { describePausedSparkProgram } from '../../../protocols/spark/program/resultCache.ts'
import { finishesQuickly } from '../../../protocols/spark/program/workBudget.ts'
import { sparkProgramOf } from '../../../protocols/spark/settings.ts'
import { recordTrialRun } from '../../../store/session/trialRun.ts'
import { precomputeUserFunctions } from '../../../store/user-code/precompute.ts'
import type { SparkScenario } from '../typedRun.ts'

/**
 * Runs a scenario's program without faults, and returns its first error, in the driver or a task. A slow program runs in a
 * worker. After an abort, the result means nothing, and may never arrive.
 */
export async function findSparkProgramError(
  scenario: SparkScenario,
  controller: AbortController,
  onProgress: (text: string) => void,
): Promise<UserCodeError | undefined> {
  try {
    // Validation would also report an error before the first action, but without its line number.
    finishesQuickly(() => describePausedSparkProgram(sparkProgramOf(scenario.config, scenario.files), []))
    const checked = validateScenario({ ...toScenarioDocument(scenario), actions: [{ do: 'submit' }] }, scenarioFormats)
    if (!checked.ok) return new UserCodeError(formatErrorSentences(checked.errors).join(' '))
    const trial = withScenarioFiles(checked.scenario, scenario.files)
    await precomputeUserFunctions(trial, controller, onProgress)
    if (!controller.signal.aborted) await recordTrialRun(trial, controller.signal)
    // The caller records the run again and draws it. In the same browser task, that would be one long pause.
    await new Promise((resolve) => setTimeout(resolve))
    return undefined
  } catch (thrown) {
    return thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))
  }
}
