// Decides which process runs a task's command. Windows ignores `#!` lines, so this file interprets them there.

import { basename, posix } from 'node:path'
import { type CommandLine, findPython } from '../../findPython.ts'
import { isWindows } from '../../platform.ts'
import { explainMissingProgram, findTaskProgram, readStartOfFile } from './findProgram.ts'

export type StreamingTaskLaunch =
  | {
      readonly argv: CommandLine
      /** The reason why a script that runs on this computer would not start on a cluster. */
      readonly warning?: string
    }
  | { readonly problem: string }

const MISSING_PYTHON = 'Python 3 was not found. Install it, so that one of the commands python, python3 and py works.'
const WINDOWS_PROGRAM = /\.(exe|com)$/i
/** A command that names a particular Python, such as `venv/Scripts/python`, does not match. */
const ANY_PYTHON = /^(\/usr(\/local)?\/bin\/)?python3?$/

/** Returns the process that runs `command` in the working directory `folder`, or the reason why none can start. */
export function planTaskLaunch(command: CommandLine, folder: string, searchPath?: string): StreamingTaskLaunch {
  const [name, ...args] = command
  if (isWindows() && ANY_PYTHON.test(name)) return planPythonLaunch(args, searchPath)
  const program = findTaskProgram(name, folder, searchPath)
  if (program === undefined) return { problem: explainMissingProgram(name, folder) }
  if (!isWindows() || WINDOWS_PROGRAM.test(program)) return { argv: [program, ...args] }
  return planScriptLaunch([program, ...args], folder, searchPath)
}

function planPythonLaunch(args: readonly string[], searchPath?: string): StreamingTaskLaunch {
  const python = findPython(searchPath)
  return python === undefined ? { problem: MISSING_PYTHON } : { argv: [...python, ...args] }
}

function planScriptLaunch(command: CommandLine, folder: string, searchPath?: string): StreamingTaskLaunch {
  const name = basename(command[0])
  const [firstLine = ''] = readStartOfFile(command[0]).toString().split('\n')
  const [interpreter, ...options] = parseInterpreterLine(firstLine) ?? (/\.py$/i.test(name) ? ['python3'] : [])
  if (interpreter === undefined)
    return { problem: `${name} has no #! line. Name its interpreter in the command, as in "sh ${name}".` }
  const warning = describeFailureOnCluster(name, firstLine)
  // Few computers have exactly the version that a line such as `#!/usr/bin/python3.11` names.
  if (/^python(3[\d.]*)?$/.test(interpreter))
    return { ...planPythonLaunch([...options, ...command], searchPath), warning }
  const program = findTaskProgram(interpreter, folder, searchPath)
  if (program === undefined || !WINDOWS_PROGRAM.test(program))
    return { problem: `The #! line of ${name} names the interpreter "${interpreter}", which was not found.` }
  return { argv: [program, ...options, ...command], warning }
}

/** Returns the interpreter's name and options. It drops `env` and folders such as `/usr/bin`, which Windows lacks. */
function parseInterpreterLine(line: string): string[] | undefined {
  const [first, ...others] = /^\ufeff?#!(.*)/.exec(line)?.[1]?.match(/\S+/g) ?? []
  if (first === undefined) return undefined
  if (posix.basename(first) !== 'env') return [posix.basename(first), ...others]
  const start = others.findIndex((word) => !/^-|=/.test(word))
  return start < 0 ? undefined : others.slice(start)
}

function describeFailureOnCluster(name: string, firstLine: string): string | undefined {
  const start = `${name} will not start on a cluster, because`
  if (firstLine.startsWith('\ufeff#!'))
    return `${start} a byte order mark hides its #! line. Save the file as UTF-8 without BOM.`
  if (!firstLine.startsWith('#!')) return `${start} it has no #! line. Add the first line "#!/usr/bin/env python3".`
  if (firstLine.endsWith('\r'))
    return `${start} its #! line has a Windows line ending (CRLF). Save the file with LF line endings.`
  return undefined
}
