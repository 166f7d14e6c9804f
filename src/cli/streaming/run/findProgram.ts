import { accessSync, closeSync, constants, openSync, readSync, statSync } from 'node:fs'
import { basename, delimiter, resolve } from 'node:path'
import { isWindows } from '../../platform.ts'

/** Only this many bytes of a file are read. That covers a whole script, and avoids loading a large data file. */
const MAX_SCRIPT_BYTES = 65_536

export function isRegularFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

function isExecutableFile(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return isRegularFile(path)
  } catch {
    return false
  }
}

/** Returns the absolute path of a program. Like Hadoop, it looks in the task's working directory before the PATH. */
export function findTaskProgram(name: string, folder: string, searchPath = ''): string | undefined {
  const folders = name === basename(name) ? [folder, ...searchPath.split(delimiter)] : [folder]
  const suffixes = isWindows() ? ['.exe', '.com', ''] : ['']
  return folders
    .flatMap((candidate) => suffixes.map((suffix) => resolve(folder, candidate, name + suffix)))
    .find(isExecutableFile)
}

export function explainMissingProgram(name: string, folder: string): string {
  if (isRegularFile(resolve(folder, name))) return `The file ${name} is not executable. Run "chmod +x ${name}".`
  return `The program "${name}" was not found.${suggestPython3(name)}`
}

const suggestPython3 = (name: string): string => (/^python2?$/.test(basename(name)) ? ' Try python3.' : '')

/** Explains a failure that is caused by a missing or invalid `#!` line. The system's own message is misleading. */
export function explainScriptFailure(program: string, folder: string, searchPath?: string): string | undefined {
  const name = basename(program)
  const [line = ''] = readStartOfFile(program).toString().split('\n')
  if (line.startsWith('\ufeff#!')) {
    return `${name} starts with a byte order mark, which hides its #! line. Save the file as UTF-8 without BOM.`
  }
  if (!line.startsWith('#!')) {
    if (!/\.(py|rb|pl|js|awk|R)$/.test(name)) return undefined
    return `${name} has no #! line, so it ran as a shell script. Add a first line that names its interpreter, such as "#!/usr/bin/env python3".`
  }
  if (line.endsWith('\r')) {
    return `${name} has Windows line endings (CRLF), so its #! line does not work. Save the file with LF line endings.`
  }
  const [first = '', second = '-'] = line.slice(2).trim().split(/\s+/)
  const interpreter = basename(first) === 'env' && /^[^-][^=]*$/.test(second) ? second : first
  if (findTaskProgram(interpreter, folder, searchPath) !== undefined) return undefined
  return `The #! line of ${name} names the interpreter "${interpreter}", which was not found.${suggestPython3(interpreter)}`
}

export function readStartOfFile(path: string): Buffer {
  const bytes = Buffer.alloc(MAX_SCRIPT_BYTES)
  try {
    const file = openSync(path, 'r')
    const length = readSync(file, bytes)
    closeSync(file)
    return bytes.subarray(0, length)
  } catch {
    // Treat an unreadable file as empty. A compiled program, for example, can be executable without being readable.
    return Buffer.alloc(0)
  }
}
