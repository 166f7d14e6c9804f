import type { Frame } from '../../../engine/record/frame.ts'
import { validateScenario } from '../../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument, withScenarioFiles } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { formatErrorSentences } from '../../../engine/scenario/validationError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { scenarioFormats } from '../../../protocols/registry.ts'
import { type SparkState, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { recordTrialRun } from '../../../store/session/trialRun.ts'

/** Turns a message that ends with "(line 3)" back into an error with a line. */
function parseUserCodeError(message: string): UserCodeError {
  const found = / \(line (\d+)\)/.exec(message)
  return new UserCodeError(message.replace(found?.[0] ?? '', ''), { line: found && Number(found[1]) })
}

/**
 * Runs a scenario's program without faults, and returns its first error, whether in the driver or in a task. Never
 * settles after an abort.
 */
export async function findSparkProgramError(
  scenario: Scenario,
  signal: AbortSignal,
): Promise<UserCodeError | undefined> {
  try {
    const checked = validateScenario({ ...toScenarioDocument(scenario), actions: [{ do: 'submit' }] }, scenarioFormats)
    if (!checked.ok) return parseUserCodeError(formatErrorSentences(checked.faults).join(' '))
    const recording = await recordTrialRun(withScenarioFiles(checked.scenario, scenario.files), signal)
    const { failure } = sparkDriverOf(recording.frame(recording.length) as Frame<SparkState>)
    return failure === null ? undefined : parseUserCodeError(failure)
  } catch (thrown) {
    return parseUserCodeError(thrownErrorMessage(thrown))
  }
}
