import * as v from 'valibot'
import { unescapeDataFile } from '../../../engine/input/dataFile.ts'
import { type ByteString, decodeUtf8 } from '../../../engine/input/utf8.ts'
import {
  WRITTEN_FILE_LIMITS,
  type WrittenFile,
  type WrittenFiles,
  writtenFilesSchema,
} from '../../../engine/scenario/writtenFiles.ts'
import { findByName, isNotUndefined } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { sumOverItems } from '../../../protocols/collections.ts'
import type { PythonJobFile } from '../../../protocols/mapreduce/recorded/schema.ts'
import type { JobCountersAndWarnings } from '../../../protocols/mapreduce/streaming/jobReport.ts'
import type { StreamingCommandRole, StreamingJob } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import type { StreamingTask } from '../../../protocols/mapreduce/streaming/taskEnvironment.ts'
import { describeEndlessOutput, explainPythonError } from '../../../protocols/python/explainPythonError.ts'
import type { PythonSession } from '../../../sandbox/python/pythonSession.ts'
import writtenFilesSource from '../../../sandbox/python/written_files.py?raw'
import { PythonScriptError } from './PythonScriptError.ts'
import driverSource from './streaming_task.py?raw'

const MAX_ERROR_LINES = 5
const MAX_LINE_LENGTH = 300
const MAX_PRINTED_BYTES = 16_000_000

/** The result of `run_task` in streaming_task.py. It is validated, because the user's script can change it. */
const taskOutcomeSchema = v.object({
  output: v.string(),
  errorOutput: v.string(),
  bytesRead: v.number(),
  failure: v.nullable(
    v.object({ type: v.string(), message: v.string(), file: v.string(), line: v.nullable(v.number()) }),
  ),
  written: v.nullable(writtenFilesSchema),
})
type TaskOutcome = v.InferOutput<typeof taskOutcomeSchema>

/** One start of a Python script. */
export interface PythonCommand {
  /** The script and its arguments. */
  readonly argv: readonly string[]
  readonly environment: Record<string, string>
  /** The files in the working directory. */
  readonly files: readonly PythonJobFile[]
  /** The user's file that is named for an error without a place in the job's files. */
  readonly script: PythonJobFile
  /** The command that runs the whole job on the user's computer. */
  readonly localCommand: string
  /** Shown with an error that has no other explanation. */
  readonly advice?: string | undefined
}

/** One run of a mapper, combiner or reducer. */
export interface PythonTaskRun {
  readonly command: PythonCommand
  readonly job: StreamingJob
  readonly role: StreamingCommandRole
  readonly task: StreamingTask
  /** The step of a job with several steps, counted from 1. */
  readonly step: number | undefined
  readonly input: ByteString
}

export const formatTaskName = ({ task, step }: PythonTaskRun): string =>
  `${task.split === undefined ? 'reduce' : 'map'} task ${task.number}${step === undefined ? '' : ` of step ${step}`}`

/** The line is shown as JSON, so that an empty line or a tab is visible. */
export const quoteLine = (line: ByteString): string => shorten(JSON.stringify(decodeUtf8(line)))

const shorten = (text: string) => (text.length > MAX_LINE_LENGTH ? `${text.slice(0, MAX_LINE_LENGTH)}…` : text)

/** Runs the tasks of one job in a Python session, and collects the files that they write. */
export class PythonTaskRunner {
  readonly written: WrittenFiles = { files: [], omittedCount: 0 }
  readonly #session: PythonSession
  readonly #report: JobCountersAndWarnings

  private constructor(session: PythonSession, report: JobCountersAndWarnings) {
    this.#session = session
    this.#report = report
  }

  static async start(session: PythonSession, report: JobCountersAndWarnings): Promise<PythonTaskRunner> {
    await session.writeFiles({
      '/clusterscope/streaming_task.py': driverSource,
      '/clusterscope/written_files.py': writtenFilesSource,
    })
    return new PythonTaskRunner(session, report)
  }

  /**
   * Returns the task's standard output. Throws a `PythonScriptError` if the task fails.
   *
   * @param explainFailure returns a cause that lies in the task's input.
   */
  async run(run: PythonTaskRun, explainFailure: () => Promise<string | undefined>): Promise<ByteString> {
    const { command, job, role, task, step, input } = run
    const { output, errorOutput, bytesRead, failure, written } = await this.#call(command, input)
    const errorLines = errorOutput
      .split('\n')
      .filter((line) => line !== '' && !this.#report.readReporterLine(line, task))
      .slice(-MAX_ERROR_LINES)
      .map(shorten)
    const printed =
      errorLines.length > 0
        ? [`The ${role} wrote to standard error in ${formatTaskName(run)}:`, ...errorLines].join('\n')
        : undefined
    if (failure !== null && job.properties['stream.non.zero.exit.is.failure'] !== 'false') {
      const lastLine = input.slice(0, bytesRead).split('\n').at(-2)
      // A refusal by one of our own modules already names its cause.
      const causeInInput = failure.type === 'JobError' ? undefined : await explainFailure()
      throw createScriptError(command, failure, causeInInput, [
        lastLine === undefined
          ? undefined
          : `The last line that ${formatTaskName(run)} read was ${quoteLine(lastLine)}.`,
        printed,
      ])
    }
    if (printed !== undefined) this.#report.warn(`standard error of ${role} ${step}`, task.number, printed)
    // Each task has its own working directory, so several tasks can write a file with the same name.
    const folder = `${step === undefined ? '' : `step-${step}/`}${role}-${task.number}`
    for (const file of written?.files ?? [])
      this.keepFile({ ...file, name: `${folder}/${file.name.replace(/^\//, '')}` })
    this.written.omittedCount += written?.omittedCount ?? 0
    return output
  }

  /** Runs a command that is not a task, and returns its standard output. Throws a `PythonScriptError` if it fails. */
  async ask(command: PythonCommand): Promise<ByteString> {
    const { output, failure } = await this.#call(command, '')
    if (failure !== null) throw createScriptError(command, failure)
    return output
  }

  /** Runs a command without an effect on the job's counters and files. Returns undefined if the command fails. */
  async probe(command: PythonCommand, input: ByteString): Promise<ByteString | undefined> {
    const outcome = await this.#call(command, input).catch(() => undefined)
    return outcome?.failure === null ? outcome.output : undefined
  }

  /** Beyond the limits for all files together, keeps only the file's name and size, or only counts the file. */
  keepFile(file: WrittenFile): void {
    const { files } = this.written
    const usedBytes = sumOverItems(files, ({ text, base64, bytes }) => ((text ?? base64) === undefined ? 0 : bytes))
    const [name, bytes] = [file.name.slice(-WRITTEN_FILE_LIMITS.nameCharacters), file.bytes]
    if (files.length === WRITTEN_FILE_LIMITS.files) this.written.omittedCount++
    else files.push(usedBytes + bytes > WRITTEN_FILE_LIMITS.bytes ? { name, bytes } : { ...file, name })
  }

  async #call({ argv, environment, files, script }: PythonCommand, input: ByteString): Promise<TaskOutcome> {
    const contents = files.map(({ name, text }) => ({ name, bytes: unescapeDataFile(text) }))
    const request = {
      argv,
      files: contents,
      environment,
      input,
      maxBytes: MAX_PRINTED_BYTES,
      fileLimits: WRITTEN_FILE_LIMITS,
    }
    const outcome = await this.#session
      .call('streaming_task', 'run_task', JSON.stringify(request))
      .then((result) => v.parse(taskOutcomeSchema, JSON.parse(result)))
      .catch((thrown) => {
        throw new PythonScriptError(`Error in ${script.name}: ${thrownErrorMessage(thrown)}`, script.name, null)
      })
    if (outcome.failure?.type !== 'OutputLimitExceeded') return outcome
    const { name } = findByName(files, outcome.failure.file) ?? script
    throw new PythonScriptError(describeEndlessOutput(name, MAX_PRINTED_BYTES), name, outcome.failure.line)
  }
}

function createScriptError(
  { files, script, localCommand, advice }: PythonCommand,
  failure: NonNullable<TaskOutcome['failure']>,
  causeInInput?: string,
  context: readonly (string | undefined)[] = [],
): PythonScriptError {
  const { name, text } = findByName(files, failure.file) ?? script
  const cause = describeCause(failure)
  const explanation = explainPythonError({ name, source: text, error: cause, localCommand }) ?? causeInInput ?? advice
  const place = failure.line === null ? name : `${name}, line ${failure.line}`
  const details = [explanation, ...context].filter(isNotUndefined)
  return new PythonScriptError(`Error in ${place}: ${shorten(cause)}`, name, failure.line, details)
}

function describeCause({ type, message }: { type: string; message: string }): string {
  if (type === 'SystemExit')
    return `The script called exit(${message}). Hadoop fails a task unless its exit status is 0.`
  if (type === 'JobError') return message
  if (type === 'MemoryError') return 'The script ran out of memory.'
  return message === '' ? type : `${type}: ${message}`
}
