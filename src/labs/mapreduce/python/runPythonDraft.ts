import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { readScenarioDocument } from '../../../loading/readScenario.ts'
import type { PythonJob, PythonJobFile, PythonProgram } from '../../../protocols/mapreduce/recorded/schema.ts'
import { parsePythonJob } from '../../../protocols/mapreduce/streaming/parsePythonJob.ts'
import { UnsavableJobError } from '../../../protocols/mapreduce/streaming/recordedScenario.ts'
import type { PythonSession, PythonSessionOptions } from '../../../sandbox/python/pythonSession.ts'
import { type InputFileDraft, isPythonFileName } from '../../../ui/code-editor/inputFileDrafts.ts'
import { generalJobDraftError, JOB_HAS_NO_INPUT, type JobDraftError } from '../functions/findErrorInJobDraft.ts'
import { PythonScriptError } from './PythonScriptError.ts'
import { EMPTY_PYTHON_JOB } from './pythonDraft.ts'
import { describeUnplacedFile } from './recognizePython.ts'
import { type PythonJobResult, recordPythonJob } from './recordPythonJob.ts'

const unlessEmpty = (script: PythonJobFile | undefined) => (script?.text.trim() ? script : undefined)

/** An empty combiner or reducer counts as none. */
export const withoutEmptyScripts = ({ combiner, reducer, ...job }: PythonJob): PythonJob => ({
  ...job,
  ...(unlessEmpty(combiner) && { combiner }),
  ...(unlessEmpty(reducer) && { reducer }),
})

/** Says what the other files of a job without a mapper look like. */
function describeMissingMapper({ mapper, combiner, reducer, helpers }: PythonJob): PythonScriptError {
  const [script, role] = reducer ? [reducer, 'reducer'] : [combiner, 'combiner']
  const [message = 'The mapper is empty. Paste or drop your script here.', ...details] = [
    ...(script ? [`${script.name} is the ${role}, but the mapper is empty. Paste or drop your mapper here.`] : []),
    ...helpers.filter(isPythonFileName).map(describeUnplacedFile),
  ]
  return new PythonScriptError(message, mapper.name, null, details)
}

/** Returns the first mistake that shows without running Python. */
export function findErrorInPythonDraft(
  job: PythonJob | PythonProgram,
  files: readonly InputFileDraft[],
): JobDraftError | undefined {
  // A program's files have the same rules as the files of scripts.
  const scripts = 'kind' in job ? toScripts(job) : job
  if (!('kind' in job) && !unlessEmpty(job.mapper)) return { kind: 'script', error: describeMissingMapper(job) }
  if (files.length === 0) return generalJobDraftError(JOB_HAS_NO_INPUT)
  const { errors } = parsePythonJob(scripts)
  return errors.length > 0 ? generalJobDraftError(...formatErrorLines(errors)) : undefined
}

const toScripts = ({ file, helpers, mappers, reducers }: PythonProgram): PythonJob => ({
  mapper: file,
  helpers,
  mappers,
  reducers,
  options: '',
})

const ONE_SPLIT_NOTE =
  'The mapper skips a header, so this job runs with Mappers set to 1. Hadoop makes 2 splits by default. Only the first split has the header, so the second map task would lose a line of data.'

/** Runs a job that the user has just dropped. It gets one split for each file if the default splits lose data. */
export async function recordDroppedPythonJob(
  session: PythonSession,
  job: PythonJob | PythonProgram,
  files: readonly InputFileDraft[],
): Promise<PythonJobResult> {
  const result = await recordPythonJob(session, job, files)
  if (!result.losesLines || job.mappers !== EMPTY_PYTHON_JOB.mappers) return result
  const unsplit = await recordPythonJob(session, { ...job, mappers: 1 }, files)
  return unsplit.losesLines ? result : { ...unsplit, messages: [ONE_SPLIT_NOTE, ...unsplit.messages] }
}

export type UnrecordedPythonJob = Extract<PythonJobResult, { reason: string }> & { readonly kind: 'unrecorded' }

/** Loads Python, runs the job, and returns the scenario that replays it. */
export async function runPythonDraft(
  source: PythonJob | PythonProgram,
  files: readonly InputFileDraft[],
  { isDropped, ...options }: PythonSessionOptions & { readonly isDropped: boolean },
): Promise<
  | JobDraftError
  | UnrecordedPythonJob
  | { readonly kind: 'recorded'; readonly scenario: Scenario; readonly messages: readonly string[] }
> {
  const job = 'kind' in source ? source : withoutEmptyScripts(source)
  const mistake = findErrorInPythonDraft(job, files)
  if (mistake !== undefined) return mistake
  try {
    const { withPython } = await import('../../../sandbox/python/pythonSession.ts')
    const record = isDropped ? recordDroppedPythonJob : recordPythonJob
    const result = await withPython((session) => record(session, job, files), options)
    if (result.document === undefined) return { ...result, kind: 'unrecorded' }
    const checked = readScenarioDocument(result.document)
    return checked.ok
      ? { kind: 'recorded', scenario: checked.scenario, messages: result.messages }
      : generalJobDraftError(...formatErrorLines(checked.errors))
  } catch (error) {
    if (error instanceof PythonScriptError) return { kind: 'script', error }
    const message = thrownErrorMessage(error)
    return generalJobDraftError(
      error instanceof UnsavableJobError ? `The page cannot run this job, because ${message}.` : message,
    )
  }
}
