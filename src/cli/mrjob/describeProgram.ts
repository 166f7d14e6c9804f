import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { isInstalledPackage, packageRootUrl } from '../../library/packageFiles.ts'
import {
  DESCRIBE_JOB_FLAG,
  MRJOB_LAUNCHER,
  type MrjobDescription,
  parseMrjobDescription,
} from '../../protocols/mapreduce/mrjob/mrjobSteps.ts'
import { StreamingTaskError } from '../../protocols/mapreduce/streaming/streamingResult.ts'
import { explainPythonError } from '../../protocols/python/explainPythonError.ts'
import { type CommandLine, findPython } from '../findPython.ts'
import { getUserWorkingDirectory } from '../installation.ts'
import { isRegularFile } from '../streaming/run/findProgram.ts'

const RUNTIME_FOLDER = isInstalledPackage ? 'lib/mrjob-python/' : 'src/protocols/mapreduce/mrjob/runtime/'

export const mrjobPackageFolder: string = fileURLToPath(new URL(RUNTIME_FOLDER, packageRootUrl()))

/** With a fixed hash seed, a set has the same order in every task and in every run. */
export const PYTHON_ENVIRONMENT = { PYTHONHASHSEED: '0', PYTHONUTF8: '1' } as const

/** Returns the command that starts a program with our `mrjob` package. `path` is absolute. */
export function createLaunchCommand(path: string): CommandLine {
  const python = findPython()
  if (python === undefined)
    throw new UserCodeError('Cannot start python3, python or py -3. Install Python 3.9 or later.')
  return [...python, '-B', fileURLToPath(new URL(RUNTIME_FOLDER + MRJOB_LAUNCHER, packageRootUrl())), path]
}

/**
 * Asks a program for its steps, files and inputs. Throws a UserCodeError if our package refuses the job or its
 * arguments, and a StreamingTaskError if the program itself fails.
 */
export function describeMrjobProgram(path: string, args: readonly string[]): MrjobDescription {
  const [python, ...options] = createLaunchCommand(path)
  const { error, status, stdout, stderr } = spawnSync(python, [...options, DESCRIBE_JOB_FLAG, ...args], {
    cwd: getUserWorkingDirectory(),
    env: { ...process.env, ...PYTHON_ENVIRONMENT },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    maxBuffer: 2 ** 24,
  })
  const name = basename(path)
  if (error) {
    const isEndless = (error as NodeJS.ErrnoException).code === 'ENOBUFS'
    const cause = isEndless ? 'it printed more than 16 MB before its first task, so it may loop forever' : error.message
    throw new StreamingTaskError(`${name} was stopped: ${cause}.`)
  }
  const description = status === 0 ? parseMrjobDescription(stdout) : undefined
  if (description !== undefined) return description
  if (/^JobError: /m.test(stderr)) throw new UserCodeError(stderr.replace(/^JobError: /m, '').trim())
  const files = [...(stderr.match(/(?<=File ").*(?=", line)/g) ?? []).reverse(), path].filter(isRegularFile)
  const lastLine = stderr.trimEnd().split('\n').at(-1) ?? ''
  const advice = files
    .map((file) => explainPythonError({ name: basename(file), source: readFileSync(file, 'utf8'), error: lastLine }))
    .find((text) => text !== undefined)
  const summary =
    status === 0
      ? `${name} exited before its job started, or it wrote to standard output without print().`
      : `${name} failed before its first task started.`
  throw new StreamingTaskError([summary, stderr.trimEnd(), advice].filter(Boolean).join('\n'))
}
