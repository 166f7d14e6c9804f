import { basename } from 'node:path'
import { throwIfInputIsInvalid } from '../../library/inputError.ts'
import {
  checkCombinerKeys,
  parseJobSettings,
  parseNameValueArguments,
  type StreamingDiagnostics,
} from '../../protocols/mapreduce/streaming/jobSettings.ts'
import type { StreamingFlag, StreamingFlagValues } from '../../protocols/mapreduce/streaming/streamingFlags.ts'
import type {
  FileShippedToTasks,
  StreamingCommand,
  StreamingJob,
} from '../../protocols/mapreduce/streaming/streamingJob.ts'
import { isWindows, withForwardSlashes } from '../platform.ts'

/** Builds a job from its flags, without reading any file. Throws an InputError that lists every mistake. */
export function parseStreamingJob(flags: StreamingFlagValues): {
  job: StreamingJob
  warnings: StreamingDiagnostics['warnings']
} {
  const diagnostics: StreamingDiagnostics = { errors: [], warnings: [] }
  const { errors, warnings } = diagnostics
  for (const path of ['-input', '-output'] as const) {
    if (!flags.has(path)) errors.push({ path, text: 'this option is required' })
  }
  for (const path of ['-verbose', '-debug', '-background', '-mapdebug', '-reducedebug'] as const) {
    if (flags.has(path))
      warnings.push({ path, text: 'Clusterscope ignores this option. It does not change the output.' })
  }
  requireDefaultClass(flags, '-inputformat', 'TextInputFormat', diagnostics)
  requireDefaultClass(flags, '-outputformat', 'TextOutputFormat', diagnostics)

  const settings = parseJobSettings(flags, diagnostics)
  const commandOf = (flag: StreamingFlag) => parseCommand(flag, flags.get(flag)?.[0], diagnostics)
  const commandAfterMap = (flag: StreamingFlag) => {
    const command = commandOf(flag)
    if (command === undefined || settings.reducers > 0) return command
    warnings.push({ path: flag, text: 'this command does not run, because the job has no reduce tasks' })
    return undefined
  }
  const job: StreamingJob = {
    ...settings,
    inputs: (flags.get('-input') ?? []).flatMap(splitPathList).map((path) => toLocalPath(path, diagnostics)),
    output: toLocalPath(flags.get('-output')?.[0] ?? '', diagnostics),
    mapper: commandOf('-mapper'),
    combiner: commandAfterMap('-combiner'),
    reducer: commandAfterMap('-reducer'),
    files: parseShippedFiles(flags, diagnostics),
    environment: Object.fromEntries(parseNameValueArguments('-cmdenv', flags.get('-cmdenv') ?? [], errors)),
  }
  if (flags.has('-input') && job.inputs.length === 0) errors.push({ path: '-input', text: 'this option needs a path' })
  for (const [name, value] of Object.entries(job.environment)) {
    if (value.includes(' '))
      warnings.push({ path: `-cmdenv ${name}`, text: 'on a cluster, Hadoop drops everything after the first space' })
  }
  if (job.combiner !== undefined) warnings.push(...checkCombinerKeys(job))
  throwIfInputIsInvalid(errors)
  return { job, warnings }
}

function requireDefaultClass(
  flags: StreamingFlagValues,
  path: StreamingFlag,
  className: string,
  { errors }: StreamingDiagnostics,
): void {
  const [name = className] = flags.get(path) ?? []
  if (name !== className && name !== `org.apache.hadoop.mapred.${className}`)
    errors.push({ path, text: `${name} is not supported. Clusterscope supports only ${className}.` })
}

/** Splits at commas, except inside the braces of a glob pattern such as `{a,b}.txt`. */
const splitPathList = (list: string): string[] => list.match(/(?:\{[^}]*\}|[^,])+/g) ?? []

function toLocalPath(path: string, { errors }: StreamingDiagnostics): string {
  const local = path.replace(/^file:(\/\/)?/, '')
  if (/^(hdfs:|[a-z][a-z0-9]+:\/\/)/i.test(local))
    errors.push({ path, text: 'Clusterscope reads and writes only local files. Use a path on this computer.' })
  // On Windows, the URL `file:///C:/data` names the path `C:/data`.
  return isWindows() ? withForwardSlashes(local).replace(/^\/(?=[a-z]:)/i, '') : local
}

function parseShippedFiles(flags: StreamingFlagValues, diagnostics: StreamingDiagnostics): FileShippedToTasks[] {
  const files = new Map<string, FileShippedToTasks>()
  for (const entry of [...(flags.get('-files') ?? []).flatMap(splitPathList), ...(flags.get('-file') ?? [])]) {
    const [, location = '', link] = /^([^#]*)(?:#(.*))?$/s.exec(entry) ?? []
    const path = toLocalPath(location, diagnostics)
    const name = link ?? basename(path)
    if (/^\.{0,2}$|[/\\]/.test(name))
      diagnostics.errors.push({ path: entry, text: 'give this file a name without a folder, as in FILE#NAME' })
    else if ((files.get(name)?.path ?? path) !== path)
      diagnostics.errors.push({ path: entry, text: `two files have the name ${name}. Rename one, as in FILE#NAME.` })
    files.set(name, { path, name })
  }
  return [...files.values()]
}

const SHELL_OPERATOR = /^(\|\|?|&&|;|<|\d?>.*)$/
const IDENTITY_CLASS = /^(org\.apache\.hadoop\.mapred\.lib\.)?Identity(Mapper|Reducer)$/

/**
 * Parses a mapper, combiner or reducer command. Returns undefined if the user gave no command or an identity class. The
 * job then passes the lines on unchanged.
 */
function parseCommand(
  path: StreamingFlag,
  text: string | undefined,
  { errors, warnings }: StreamingDiagnostics,
): StreamingCommand | undefined {
  if (text === undefined || (path === '-reducer' && text === 'NONE')) return undefined
  if (IDENTITY_CLASS.test(text)) {
    if (path === '-mapper')
      warnings.push({ path, text: 'Clusterscope uses cat instead. Hadoop’s IdentityMapper adds byte offsets as keys.' })
    return undefined
  }
  if (text.startsWith('org.apache.hadoop.') || (path === '-reducer' && text.toLowerCase() === 'aggregate'))
    errors.push({ path, text: `Clusterscope cannot run Hadoop’s built-in ${text}. Give a command instead.` })
  // As in Hadoop, a quotation mark always ends a word, and a backslash is an ordinary character.
  const matches = [...text.matchAll(/'([^']*)'?|"([^"]*)"?|([^ '"]+)/g)]
  const operator = matches.find(([, , , unquoted = '']) => SHELL_OPERATOR.test(unquoted))?.[0]
  if (operator !== undefined) {
    const advice = `To use a shell, write "sh -c 'COMMAND'".`
    warnings.push({ path, text: `Hadoop starts no shell, so ${operator} is an ordinary argument. ${advice}` })
  }
  const [program, ...args] = matches.flatMap(([, single, double, unquoted]) => single || double || unquoted || [])
  if (program !== undefined) return { text, argv: [program, ...args] }
  errors.push({ path, text: 'this option needs a command' })
  return undefined
}
