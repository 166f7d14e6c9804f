import { spawnSync } from 'node:child_process'
import { getUserWorkingDirectory } from './installation.ts'
import { isWindows } from './platform.ts'

/** A program and its arguments. */
export type CommandLine = readonly [program: string, ...args: string[]]

/** A virtual environment on Windows may have no `python3`, so `python` comes first there. */
function listPythonCommands(): CommandLine[] {
  const names = isWindows() ? ['python', 'python3'] : ['python3', 'python']
  return [...names.map((name) => [name] as const), ['py', '-3']]
}

/**
 * A command must be started to be checked. Windows has placeholders named `python` and `python3` that only advertise the
 * Microsoft Store, and `python` can be Python 2.
 */
function isPython3([program, ...args]: CommandLine, environment: NodeJS.ProcessEnv): boolean {
  const { status, stdout } = spawnSync(program, [...args, '--version'], {
    // Version managers such as pyenv choose the version by the folder.
    cwd: getUserWorkingDirectory(),
    env: environment,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  return status === 0 && /^Python 3\./m.test(stdout)
}

/** Every task of a streaming job asks for Python, and each search starts up to three processes. */
const pythonBySearchPath = new Map<string | undefined, CommandLine | undefined>()

/** Returns the command that starts Python 3 on this computer, or undefined if Python 3 is not installed. */
export function findPython(searchPath: string | undefined = process.env.PATH): CommandLine | undefined {
  if (!pythonBySearchPath.has(searchPath)) {
    const python = listPythonCommands().find((command) => isPython3(command, { ...process.env, PATH: searchPath }))
    pythonBySearchPath.set(searchPath, python)
  }
  return pythonBySearchPath.get(searchPath)
}
