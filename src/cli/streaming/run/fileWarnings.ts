// Finds mistakes in a job's files before the job starts, because they can make it fail with a misleading message.

import { isUtf8 } from 'node:buffer'
import { basename, join, relative, resolve } from 'node:path'
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'
import { distinctItems, namesOfItems, withoutItem } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { NOT_UTF8_TEXT } from '../../../loading/decodeText.ts'
import { findHeaderSkip, ONLY_FIRST_SPLIT } from '../../../protocols/mapreduce/streaming/splitHeader.ts'
import type { FileShippedToTasks, StreamingJob } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import { isPythonScript, linesOfPythonCode } from '../../../protocols/python/python2.ts'
import { withForwardSlashes } from '../../platform.ts'
import { isRegularFile, readStartOfFile } from './findProgram.ts'
import type { StreamingInputFile } from './inputPaths.ts'
import { readBytesOfSplit, type StreamingSplit } from './splitReader.ts'
import { normalizeTaskPath, wordsOfCommand } from './workspace.ts'

/** Returns one warning for the input files that are not UTF-8 text. Reads only the start of each file. */
export async function findInputEncodingWarnings(
  files: readonly StreamingInputFile[],
  folder: string,
): Promise<string[]> {
  const names: string[] = []
  for (const [file, { path, size }] of files.entries()) {
    for await (const start of readBytesOfSplit({ path, file, offset: 0, length: size }, () => {})) {
      // The sample may end in the middle of a character, so cut it after its last ASCII byte.
      const sample = start.subarray(0, start.findLastIndex((byte) => byte < 0x80) + 1)
      if (!isUtf8(sample) || sample.includes(0)) names.push(withForwardSlashes(relative(folder, path)))
      break
    }
  }
  if (names.length === 0) return []
  const more = names.length === 1 ? '' : ` The same applies to ${formatCount(names.length - 1, 'other input file')}.`
  return [
    `The input file ${names[0]} ${NOT_UTF8_TEXT}. Hadoop converts nothing, so the job can give wrong results.${more}`,
  ]
}

/** Reads only the mapper's source. The page runs the mapper again, but outside the sandbox that can have side effects. */
export function findHeaderWarnings(
  job: StreamingJob,
  files: readonly FileShippedToTasks[],
  splits: readonly StreamingSplit[],
  folder: string,
): string[] {
  if (splits.every(({ offset }) => offset === 0)) return []
  const words = wordsOfCommand(job.mapper).map(normalizeTaskPath)
  return files.flatMap(({ path, name }) => {
    if (!words.includes(name) || !isRegularFile(resolve(folder, path))) return []
    const source = readStartOfFile(resolve(folder, path)).toString()
    const statement = isPythonScript(name, source) ? findHeaderSkip(source) : undefined
    if (statement === undefined) return []
    return `${name} seems to skip a header with \`${statement}\`. ${ONLY_FIRST_SPLIT} The other map tasks would each lose a line of data. Recognize the header by its text, or ask for fewer splits with -D mapreduce.job.maps=1.`
  })
}

const SHELL = /^(ba|da|k|z)?sh$/

/** Returns warnings about the scripts that are copied into each task's working directory. */
export function findScriptWarnings(job: StreamingJob, files: readonly FileShippedToTasks[], folder: string): string[] {
  const commands = [job.mapper, job.combiner, job.reducer].map((command) =>
    wordsOfCommand(command).map(normalizeTaskPath),
  )
  // A command can also name a script inside a folder that was passed to `-file` or `-files`.
  const scriptsInFolders = files.flatMap(({ path, name }) =>
    distinctItems(commands.flat())
      .filter((word) => word.startsWith(`${name}/`))
      .map((word) => ({ path: withForwardSlashes(join(path, relative(name, word))), name: word })),
  )
  return [...files, ...scriptsInFolders].flatMap(({ path, name }) => {
    if (!isRegularFile(resolve(folder, path))) return []
    const bytes = readStartOfFile(resolve(folder, path))
    const source = bytes.toString()
    const command = commands.find((words) => words.includes(name))
    if (getBOMEncoding(bytes)?.startsWith('utf-16'))
      return `${path} is encoded in UTF-16, which most programs cannot read. Save the file as UTF-8.`
    const interpreter = command?.slice(0, command.indexOf(name)).findLast((word) => !word.startsWith('-'))
    const isShellScript =
      /\.(ba)?sh$/.test(name) || /^#!.*\b(ba|da|k|z)?sh\b/.test(source) || SHELL.test(basename(interpreter ?? ''))
    if (isShellScript && source.includes('\r\n'))
      return `${path} has Windows line endings (CRLF), so the shell reads a carriage return as part of each line. Save the file with LF line endings.`
    if (command === undefined || name !== basename(name)) return []
    const hasSearchPath = 'PYTHONPATH' in job.environment || command.includes('PYTHONPATH')
    const others = withoutItem(namesOfItems(files), name)
    return describeImport(name, source, others, hasSearchPath) ?? []
  })
}

/**
 * Returns a warning if a script imports another of the job's files, because that import fails on a cluster. Hadoop
 * stores each file in a separate folder, and puts only a link in the task's working directory. Python and Node.js look
 * for modules beside the script's real location, so they do not find the other file.
 */
function describeImport(name: string, source: string, others: string[], hasSearchPath: boolean): string | undefined {
  const explain = (module: string | undefined, advice: string) =>
    module &&
    `${name} imports ${module}. On a cluster, this import fails, because Hadoop stores each file in a different folder. ${advice}`
  const findShipped = (modules: readonly string[]) =>
    others.find((other) => modules.includes(other) || modules.includes(other.replace(/\.(py|js|json)$/, '')))
  if (/\.[cm]?js$/.test(name)) {
    const modules = [...source.matchAll(/^(?!\s*\/\/).*?(?:require\(|from )['"]\.\/([^'"/]+)/gm)].map(
      ([, id = '']) => id,
    )
    return explain(findShipped(modules), 'Load the module from the working directory, process.cwd().')
  }
  if (hasSearchPath || !isPythonScript(name, source)) return undefined
  const lines = linesOfPythonCode(source)
  // Assume that the imports work once the script has changed `sys.path`. A change that uses `realpath` or `resolve`
  // does not count, because it follows the script's link to a folder without the other files.
  const change = lines.findIndex((line) => /\bsys\.path\b/.test(line) && !/realpath|resolve\(/.test(line))
  const modules = lines.slice(0, change < 0 ? undefined : change).flatMap((line) => {
    const [, from, list = ''] = /^\s*(?:from\s+(\w+)|import\s+(.*))/.exec(line) ?? []
    return from ?? list.split(',').map((item) => /\w+/.exec(item)?.[0] ?? '')
  })
  return explain(findShipped(modules), "Add sys.path.append('.') before the import.")
}
