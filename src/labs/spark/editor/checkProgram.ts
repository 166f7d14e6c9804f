import { hasEscapedBytes } from '../../../engine/input/dataFile.ts'
import { formatErrorSentences } from '../../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../engine/scenario/parse.ts'
import { toScenarioDocument, withScenarioFiles } from '../../../engine/scenario/scenario.ts'
import { catchUserCodeError, UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { NOT_UTF8_TEXT } from '../../../loading/decodeText.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import type { SparkScenario } from '../../../protocols/spark/config.ts'
import { SPARK_PROGRAM_LIMITS } from '../../../protocols/spark/program/limits.ts'
import { getLineageAndNextAction } from '../../../protocols/spark/program/resultCache.ts'
import { runWithinMainThreadWorkBudget } from '../../../protocols/spark/program/workBudget.ts'
import { createPysparkRecording, hasNoRdd, type PysparkReply } from '../../../protocols/spark/python/pythonRequest.ts'
import type { PysparkRecording } from '../../../protocols/spark/python/recordingField.ts'
import { sparkProgramOf } from '../../../protocols/spark/settings.ts'
import type { PythonSessionOptions } from '../../../sandbox/python/pythonSession.ts'
import { recordRunInBackground } from '../../../store/session/trialRun.ts'
import { precomputeUserFunctionResults } from '../../../store/user-code/precompute.ts'
import {
  applySparkDraft,
  argumentsOfSparkDraft,
  languageOfSparkDraft,
  listSparkInputFiles,
  parseProgramArguments,
} from './programDraft.ts'
import type { NotebookJobRun } from './runNotebookJob.ts'
import type { SparkProgramDraft } from './sparkProgramDraftStore.ts'

const asUserCodeError = (thrown: unknown): UserCodeError =>
  thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))

/**
 * Runs a scenario's program without faults, and returns the first error in the driver or in a task. A slow program runs
 * in a web worker. If `controller` is aborted, the promise may never settle, and its result must be ignored.
 */
async function findSparkProgramError(
  scenario: SparkScenario,
  controller: AbortController,
  onProgress: (text: string) => void,
): Promise<UserCodeError | undefined> {
  try {
    // Run the program up to its first action. Validation would find an error in this part too, but without its line
    // number.
    if (scenario.config.recording === undefined)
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
    return asUserCodeError(thrown)
  }
}

export type PythonResults = Pick<PysparkReply, 'output' | 'warnings' | 'writtenFiles'> & {
  readonly jobs?: readonly NotebookJobRun[]
}

/**
 * A draft that the lab cannot step through, because it has an `error`, for the reason in `whyNotRecorded`, or
 * because it is a notebook with only mrjob jobs.
 */
export interface UnrecordedDraft {
  readonly error?: UserCodeError
  readonly whyNotRecorded?: string
  readonly results?: PythonResults
}

/** Returns the recording of a Python program that has run without an error, or the reason why there is none. */
function recordReply({ config }: SparkScenario, args: readonly string[], reply: PysparkReply) {
  const { sourceCharacters } = SPARK_PROGRAM_LIMITS
  if (config.program.length > sourceCharacters)
    return new UserCodeError(`The program is longer than ${formatCountWithSeparators(sourceCharacters, 'character')}.`)
  if (hasNoRdd(reply)) return new UserCodeError('The program created no RDD, so Spark had nothing to do.')
  return catchUserCodeError(() => createPysparkRecording(config, args, reply))
}

/** Checks a draft. A Python program runs once, and the scenario gets its recording. */
export async function runSparkDraft(
  scenario: SparkScenario,
  draft: SparkProgramDraft,
  controller: AbortController,
  onProgress: NonNullable<PythonSessionOptions['onProgress']>,
): Promise<UnrecordedDraft | { readonly recording: PysparkRecording | undefined }> {
  const findError = (recording?: PysparkRecording) =>
    findSparkProgramError(applySparkDraft(scenario, draft, recording), controller, (text) =>
      onProgress({ text: `Running your program… ${text}`, fraction: null }),
    )
  if (languageOfSparkDraft(draft) === 'javascript') {
    // A file that was opened for a Python program has kept its bytes.
    const binary = (draft.files ?? listSparkInputFiles(scenario)).find(({ text }) => hasEscapedBytes(text))
    if (binary) return { error: new UserCodeError(`${binary.name} ${NOT_UTF8_TEXT}.`) }
    const error = await findError()
    return error ? { error } : { recording: undefined }
  }
  try {
    const edited = applySparkDraft(scenario, draft)
    const args = parseProgramArguments(argumentsOfSparkDraft(draft, listSparkInputFiles(edited)) ?? '')
    const { runPysparkInBrowser } = await import('./runPysparkInBrowser.ts')
    const options = { signal: controller.signal, onProgress }
    const results = await runPysparkInBrowser(edited, draft.fileName ?? 'program.py', args, options)
    if (results.error) return { error: results.error, results }
    if (results.jobCount > 0 && hasNoRdd(results)) return { results }
    const recording = recordReply(edited, args, results)
    if (recording instanceof UserCodeError) return { whyNotRecorded: recording.reason, results }
    const error = await findError(recording)
    return error ? { whyNotRecorded: error.message, results } : { recording }
  } catch (thrown) {
    return { error: asUserCodeError(thrown) }
  }
}
