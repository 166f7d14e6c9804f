import { relative, resolve } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { StreamingCommand, StreamingCommandRole } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import { StreamingTaskError } from '../../../protocols/mapreduce/streaming/streamingResult.ts'
import { createTaskEnvironment, type StreamingTask } from '../../../protocols/mapreduce/streaming/taskEnvironment.ts'
import { describeChangesNeededForPython3 } from '../../../protocols/python/python2.ts'
import { isWindows, withForwardSlashes } from '../../platform.ts'
import { type ChildProcessOptions, type ProcessOutcome, runCommandProcess } from './commandProcess.ts'
import { explainScriptFailure, isRegularFile, readStartOfFile } from './findProgram.ts'
import type { StreamingJobContext } from './jobContext.ts'
import { type LineHandler, LineSplitter, LineTooLongError } from './lineSplitter.ts'
import { planTaskLaunch } from './taskLaunch.ts'
import { wordsOfCommand } from './workspace.ts'

const MAX_ERROR_LINES = 20
const MAX_ERROR_LINE_BYTES = 500
/** A shell's exit status for a program that does not exist. */
const STATUS_NOT_FOUND = 127
const SHELL_OPERATORS: readonly string[] = ['|', '||', '&&', ';', '<', '>', '>>']
const MISSING_FILE_MESSAGE = /No such file|No module named|Cannot find module|can(no|')t open/i
const MISSING_FILE_ADVICE =
  'Each task runs in its own directory. If the program needs one of your files, add -file with the name of that file.'

/** Runs one of the job's commands for a task, and throws a StreamingTaskError if the command fails. */
export async function runTaskCommand(
  context: StreamingJobContext,
  task: StreamingTask,
  role: StreamingCommandRole,
  input: ChildProcessOptions['input'],
  onOutputLine: LineHandler,
): Promise<void> {
  const { job, signal } = context
  const command = job[role]
  const output = new LineSplitter(onOutputLine)
  const errorLines: string[] = []
  const taskName = formatTask(task, context.folder)
  const failure = (event: string, ...hints: (string | undefined)[]) => {
    const subject = command === undefined ? `the ${role}` : `the ${role} "${command.text}"`
    const lines = [`The job failed in ${taskName}: ${subject} ${event}.`, ...formatErrorOutput(errorLines)]
    return new StreamingTaskError([...lines, ...hints.filter(isNotUndefined)].join('\n'))
  }
  try {
    if (command === undefined) {
      for await (const chunk of input) {
        output.push(chunk)
        await context.pause()
      }
      return
    }
    await context.workspace.withTaskFolders(async (folder, temporary) => {
      const environment = createProcessEnvironment(context, task, temporary)
      const searchPath = environment.PATH ?? process.env.PATH
      const [, ...args] = command.argv
      const launch = planTaskLaunch(command.argv, folder, searchPath)
      if ('problem' in launch) throw failure('could not start', launch.problem, explainPython2(command, folder))
      if (launch.warning !== undefined) context.report.warn(launch.warning, task.number, launch.warning)
      const errorOutput = new LineSplitter(createErrorLineHandler(context, task, errorLines))
      const request = { argv: launch.argv, folder, environment, input, output, errorOutput, signal }
      const outcome = await runCommandProcess({ ...request, timeout_ms: job.taskTimeout_ms })
      const problem = describeOutcome(outcome, context)
      if (problem === undefined) return
      if (problem.hint !== undefined) throw failure(problem.event, problem.hint)
      const cause = isWindows() ? undefined : explainScriptFailure(launch.argv[0], folder, searchPath)
      const hasStarted = cause === undefined && outcome.status !== STATUS_NOT_FOUND
      const python2 = explainPython2(command, folder, hasStarted ? errorLines.join('\n') : undefined)
      throw failure(
        problem.event,
        cause,
        python2,
        (cause ?? python2) ? undefined : explainCommand(args, errorLines, context.missingFileAdvice),
      )
    })
  } catch (error) {
    throw error instanceof LineTooLongError ? failure(`was stopped, because ${error.message}`) : error
  }
  if (errorLines.length === 0) return
  const text = [`The ${role} wrote to standard error, first in ${taskName}.`, ...formatErrorOutput(errorLines)]
  context.report.warn(`standard error of ${role}`, task.number, text.join('\n'))
}

function createProcessEnvironment(
  context: StreamingJobContext,
  task: StreamingTask,
  temporary: string,
): NodeJS.ProcessEnv {
  if (!isWindows()) return { ...process.env, ...createTaskEnvironment(context, task), TMPDIR: temporary }
  // Scripts take the input file's name from a URL such as `file:/C:/data/a.txt` by splitting it at slashes.
  const split = task.split && { ...task.split, path: withForwardSlashes(task.split.path).replace(/^(?!\/)/, '/') }
  return {
    // Python would otherwise read and write pipes in a code page such as Windows-1252. Its CRLF line endings need no
    // setting, because LineSplitter accepts them.
    PYTHONUTF8: '1',
    ...process.env,
    ...createTaskEnvironment(context, { ...task, split }),
    TMPDIR: temporary,
    TEMP: temporary,
    TMP: temporary,
  }
}

function formatTask({ number, split }: StreamingTask, folder: string): string {
  if (split === undefined) return `reduce task ${number}`
  const file = withForwardSlashes(relative(folder, split.path))
  const range = split.length === 0 ? 'empty' : `bytes ${split.offset} to ${split.offset + split.length - 1}`
  return `map task ${number} (${file.startsWith('..') ? split.path : file}, ${range})`
}

function formatErrorOutput(lines: readonly string[]): string[] {
  if (lines.length === 0) return []
  const title =
    lines.length > MAX_ERROR_LINES ? `The last ${MAX_ERROR_LINES} lines of standard error:` : 'Standard error:'
  return [title, ...lines.slice(-MAX_ERROR_LINES).map((line) => `  ${stripVTControlCharacters(line)}`)]
}

/**
 * Returns a handler for a program's standard error. It interprets Hadoop's `reporter:` lines, and keeps the most recent
 * other lines in `lines`. It keeps one line more than is shown, so that the caller can tell if lines were omitted.
 */
function createErrorLineHandler({ report }: StreamingJobContext, task: StreamingTask, lines: string[]): LineHandler {
  return (bytes, start, end) => {
    const line = bytes.toString('utf8', start, Math.min(end, start + MAX_ERROR_LINE_BYTES))
    if (!report.readReporterLine(line, task) && lines.push(line) > MAX_ERROR_LINES + 1) lines.shift()
  }
}

/** Describes how a program failed. Returns undefined if Hadoop would count the outcome as a success. */
function describeOutcome(
  { status, hasTimedOut, hasBrokenPipe }: ProcessOutcome,
  { job }: StreamingJobContext,
): { event: string; hint?: string } | undefined {
  if (hasTimedOut) {
    return {
      event: `was stopped, because it neither read nor wrote anything for ${job.taskTimeout_ms / 1000} s`,
      hint: 'If the program needs more time, raise the limit with -D mapreduce.task.timeout=MILLISECONDS.',
    }
  }
  if (status !== 0 && job.properties['stream.non.zero.exit.is.failure'] !== 'false') {
    return { event: `exited with status ${status}` }
  }
  if (!hasBrokenPipe) return undefined
  return {
    event: `exited with status ${status} before it had read all of its input`,
    hint: 'Hadoop fails such a task with "Broken pipe". Make the program read its input to the end.',
  }
}

/**
 * Explains a failure that is caused by Python 2 code. It examines the job's files that are named in the traceback or in
 * the command.
 */
function explainPython2(command: StreamingCommand, folder: string, errorOutput?: string): string | undefined {
  const modules = errorOutput?.match(/(?<=File ".*)[^/\\"]+(?=", line)/g) ?? []
  return [...modules.reverse(), ...wordsOfCommand(command)]
    .filter((name) => isRegularFile(resolve(folder, name)))
    .map((name) =>
      describeChangesNeededForPython3(name, readStartOfFile(resolve(folder, name)).toString(), errorOutput),
    )
    .find(isNotUndefined)
}

function explainCommand(
  args: readonly string[],
  errorLines: readonly string[],
  missingFileAdvice = MISSING_FILE_ADVICE,
): string | undefined {
  const operator = args.find((argument) => SHELL_OPERATORS.includes(argument))
  if (operator !== undefined) {
    return `Hadoop starts no shell, so "${operator}" was passed to the program as an argument. Put the command in a script, or use bash -c '…'.`
  }
  if (!errorLines.some((line) => MISSING_FILE_MESSAGE.test(line))) return undefined
  return missingFileAdvice
}
