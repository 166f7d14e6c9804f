import * as v from 'valibot'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { withPrerecordedJobKeySteps } from '../../../narration/mapreduce/recordedKeySteps.ts'
import { compareByteStrings } from '../../../protocols/mapreduce/data/pairs.ts'
import {
  filesOfPythonJob,
  PRERECORDED_JOB_LIMITS,
  type PythonJob,
} from '../../../protocols/mapreduce/recorded/schema.ts'
import { withUniqueHdfsFileNames } from '../../../protocols/mapreduce/streaming/displayNames.ts'
import { JobCountersAndWarnings } from '../../../protocols/mapreduce/streaming/jobReport.ts'
import { parsePythonJob } from '../../../protocols/mapreduce/streaming/parsePythonJob.ts'
import {
  createPrerecordedJobScenario,
  UnsavableJobError,
  WHY_JOB_IS_TOO_LARGE,
} from '../../../protocols/mapreduce/streaming/recordedScenario.ts'
import {
  runStreamingJobInMemory,
  type StreamingCommandRunner,
} from '../../../protocols/mapreduce/streaming/runJobInMemory.ts'
import { describeChangesNeededForPython3 } from '../../../protocols/python/python2.ts'
import type { PythonSession } from '../../../sandbox/python/pythonSession.ts'
import type { InputFileDraft } from '../../../ui/code-editor/inputFileDrafts.ts'
import driverSource from './streaming_task.py?raw'

const MAX_ERROR_LINES = 5
const MAX_LINE_LENGTH = 300

/** The result of `run_task` in streaming_task.py. It is validated, because the user's script can change it. */
const taskOutcomeSchema = v.object({
  output: v.string(),
  errorOutput: v.string(),
  bytesRead: v.number(),
  failure: v.nullable(
    v.object({ type: v.string(), message: v.string(), file: v.string(), line: v.nullable(v.number()) }),
  ),
})

/** An error that the editor shows below one of the job's files. */
export class PythonScriptError extends Error {
  readonly file: string
  readonly line: number | null
  /** Further sentences, such as advice or the input line. */
  readonly details: readonly string[]

  constructor(message: string, file: string, line: number | null, details: readonly string[] = []) {
    super(message)
    this.file = file
    this.line = line
    this.details = details
  }
}

interface RecordedPythonJob {
  /** A scenario document with the source and the recording. */
  readonly document: Record<string, unknown>
  /** The job's warnings, counters and standard error. */
  readonly messages: readonly string[]
}

const shorten = (text: string) => (text.length > MAX_LINE_LENGTH ? `${text.slice(0, MAX_LINE_LENGTH)}…` : text)

/** Runs every task of a valid Python job once. Throws a `PythonScriptError` or an `UnsavableJobError`. */
export async function recordPythonJob(
  session: PythonSession,
  python: PythonJob,
  inputFiles: readonly InputFileDraft[],
): Promise<RecordedPythonJob> {
  const { job, warnings } = parsePythonJob(python)
  const report = new JobCountersAndWarnings()
  const files = filesOfPythonJob(python)
  await session.writeFiles({ '/clusterscope/streaming_task.py': driverSource })

  const runScript: StreamingCommandRunner = async (role, task, environment, input) => {
    const script = (python[role] ?? python.mapper).name
    const request = { script, files, environment, input, maxBytes: PRERECORDED_JOB_LIMITS.bytes }
    const outcome = await session
      .call('streaming_task', 'run_task', JSON.stringify(request))
      .then((result) => v.parse(taskOutcomeSchema, JSON.parse(result)))
      .catch((thrown) => {
        throw new PythonScriptError(`Error in ${script}: ${thrownErrorMessage(thrown)}`, script, null)
      })
    const taskName = `${task.split === undefined ? 'reduce' : 'map'} task ${task.number}`
    const errorLines = outcome.errorOutput
      .split('\n')
      .filter((line) => line !== '' && !report.readReporterLine(line, task))
      .slice(-MAX_ERROR_LINES)
      .map(shorten)
    const { failure } = outcome
    if (failure?.type === 'OutputLimitExceeded') throw new UnsavableJobError(WHY_JOB_IS_TOO_LARGE)
    const printed =
      errorLines.length > 0
        ? [`The ${role} wrote to standard error in ${taskName}:`, ...errorLines].join('\n')
        : undefined
    if (failure === null || job.properties['stream.non.zero.exit.is.failure'] === 'false') {
      if (printed !== undefined) report.warn(`standard error of ${role}`, task.number, printed)
      return outcome.output
    }
    const { name, text } = findByName(files, failure.file) ?? python[role] ?? python.mapper
    const cause = describeCause(failure)
    const lastLine = input.slice(0, outcome.bytesRead).split('\n').at(-2)
    const details = [
      describeChangesNeededForPython3(name, text, cause),
      failure.type === 'ModuleNotFoundError'
        ? 'The page has only Python’s standard library. Add your own modules as helper files.'
        : undefined,
      // The line is shown as JSON, so that an empty line or a tab is visible.
      lastLine === undefined
        ? undefined
        : `The last line that ${taskName} read was ${shorten(JSON.stringify(decodeUtf8(lastLine)))}.`,
      printed,
    ].filter((detail) => detail !== undefined)
    const place = failure.line === null ? name : `${name}, line ${failure.line}`
    throw new PythonScriptError(`Error in ${place}: ${shorten(cause)}`, name, failure.line, details)
  }

  // Hadoop reads the files of an input folder in the order of their names.
  const input = withUniqueHdfsFileNames(inputFiles)
    .map(({ name, text }) => ({ name, content: encodeUtf8(text) }))
    .sort((a, b) => compareByteStrings(a.name, b.name))
  const recording = await runStreamingJobInMemory(job, input, report, runScript)
  const summary = report.summarize(recording.maps.length, job.reducers)
  const counters = Object.entries(summary.userCounters).flatMap(([group, amounts]) =>
    Object.entries(amounts).map(([name, amount]) => `Counter “${group}, ${name}”: ${formatWithSeparators(amount)}`),
  )
  return {
    document: withPrerecordedJobKeySteps(createPrerecordedJobScenario(job, recording, python)),
    messages: [...formatErrorLines(warnings), ...summary.warnings.flatMap((text) => text.split('\n')), ...counters],
  }
}

function describeCause({ type, message }: { type: string; message: string }): string {
  if (type === 'SystemExit')
    return `The script called exit(${message}). Hadoop fails a task unless its exit status is 0.`
  if (type === 'MemoryError') return 'The script ran out of memory.'
  return message === '' ? type : `${type}: ${message}`
}
