import { validateScenario } from '../../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument, withScenarioFiles } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { formatErrorSentences } from '../../../engine/scenario/validationError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { scenarioFormats } from '../../../protocols/registry.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { runSparkProgram } from '../../../protocols/spark/program/programSandbox.ts'
import { sparkProgramOf } from '../../../protocols/spark/settings.ts'
import { recordTrialRun } from '../../../store/session/trialRun.ts'

/**
 * Runs a scenario's program without faults, and returns its first error, whether in the driver or in a task. May never
 * settle after an abort.
 */
export async function findSparkProgramError(
  scenario: Scenario,
  signal: AbortSignal,
): Promise<UserCodeError | undefined> {
  try {
    // Validation would also report an error before the first action, but without its line number.
    runSparkProgram(sparkProgramOf(scenario.config as SparkConfig, scenario.files), [])
    const checked = validateScenario({ ...toScenarioDocument(scenario), actions: [{ do: 'submit' }] }, scenarioFormats)
    if (!checked.ok) return new UserCodeError(formatErrorSentences(checked.faults).join(' '))
    await recordTrialRun(withScenarioFiles(checked.scenario, scenario.files), signal)
    return undefined
  } catch (thrown) {
    return thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))
  }
}
