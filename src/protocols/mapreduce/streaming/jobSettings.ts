import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { ValidationError } from '../../../engine/scenario/createExpectedGotError.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { findInvalidKeyFieldOptions, type KeyFieldOptions } from '../hadoop/keyFields.ts'
import {
  describeUnsupportedHadoopProperty,
  findHadoopPropertyId,
  type HadoopPropertyId,
  SUPPORTED_HADOOP_PROPERTIES,
} from './hadoopProperties.ts'
import type { StreamingFlagValues } from './streamingFlags.ts'
import type { StreamingJob } from './streamingJob.ts'

/** Collects every mistake of a command line, so that the user can correct them all at once. */
export interface StreamingDiagnostics {
  readonly errors: ValidationError[]
  readonly warnings: ValidationError[]
}

/** The value of a property, and the option by which the user set it. */
interface Setting {
  readonly path: string
  readonly value: string
}

type Settings = StreamingDiagnostics & { readonly given: ReadonlyMap<HadoopPropertyId, Setting> }
type JobSettings = Omit<StreamingJob, 'inputs' | 'output' | 'mapper' | 'combiner' | 'reducer' | 'files' | 'environment'>

/** Each reduce task starts a process and writes a file, so a larger number is almost certainly a typing mistake. */
const MAX_REDUCE_TASKS = 10_000

const HADOOP_DEFAULTS = { maps: 2, blockBytes: 128 * 2 ** 20, taskTimeout_ms: 600_000 } as const

/** Splits each `NAME=VALUE` word at its first equals sign. For a word in any other form, adds an error to `errors`. */
export function parseNameValueArguments(
  flag: string,
  words: readonly string[],
  errors: ValidationError[],
): [string, string][] {
  return words.flatMap((word): [string, string][] => {
    const at = word.indexOf('=')
    if (at > 0) return [[word.slice(0, at).trim(), word.slice(at + 1)]]
    errors.push({ path: `${flag} ${word}`, text: 'expected NAME=VALUE. Put a value with spaces in quotes.' })
    return []
  })
}

/** Reads the `-D` properties, and the flags that override them. If a property is set twice, the last value counts. */
export function parseJobSettings(flags: StreamingFlagValues, diagnostics: StreamingDiagnostics): JobSettings {
  const given = new Map<HadoopPropertyId, Setting>()
  const properties = new Map<string, string>()
  for (const [name, value] of parseNameValueArguments('-D', flags.get('-D') ?? [], diagnostics.errors)) {
    const path = `-D ${name}`
    const id = findHadoopPropertyId(name)
    for (const alias of id === undefined ? [name] : SUPPORTED_HADOOP_PROPERTIES[id]) properties.set(alias, value)
    if (id !== undefined) given.set(id, { path, value })
    else {
      const { isError, text } = describeUnsupportedHadoopProperty(name, value)
      diagnostics[isError ? 'errors' : 'warnings'].push({ path, text })
    }
  }
  for (const value of flags.get('-numReduceTasks') ?? []) given.set('reducers', { path: '-numReduceTasks', value })
  for (const value of flags.get('-partitioner') ?? []) given.set('partitionerClass', { path: '-partitioner', value })

  const settings: Settings = { ...diagnostics, given }
  for (const id of ['recursiveInput', 'exitStatusIsFailure'] as const) {
    const { path = '', value = 'true' } = given.get(id) ?? {}
    if (value !== 'true' && value !== 'false')
      diagnostics.errors.push({ path, text: `expected true or false, but found "${value}"` })
  }
  warnIfGiven(settings, 'blockBytes', 'on a cluster, this property does not change the splits of a stored file')
  const reducers = readInteger(settings, 'reducers', 0, MAX_REDUCE_TASKS) ?? 1
  const keyFieldSeparator = readSeparator(settings, 'keyFieldSeparator')
  return {
    reducers: flags.get('-reducer')?.[0] === 'NONE' ? 0 : reducers,
    properties: Object.fromEntries(properties),
    mapOutput: {
      separator: readSeparator(settings, 'mapSeparator'),
      keyFields: readInteger(settings, 'mapKeyFields', 1) ?? 1,
    },
    reduceInputSeparator: readSeparator(settings, 'reduceInputSeparator'),
    reduceOutput: {
      separator: readSeparator(settings, 'reduceSeparator'),
      keyFields: readInteger(settings, 'reduceKeyFields', 1) ?? 1,
    },
    outputSeparator: readSeparator(settings, 'outputSeparator'),
    partitioner: readPartitioner(settings, keyFieldSeparator),
    comparator: readComparator(settings, keyFieldSeparator),
    splits: {
      maps: Math.max(1, readInteger(settings, 'maps', 0) ?? HADOOP_DEFAULTS.maps),
      minBytes: Math.max(1, readInteger(settings, 'minSplitBytes', 0) ?? 1),
      blockBytes: readInteger(settings, 'blockBytes', 1) ?? HADOOP_DEFAULTS.blockBytes,
    },
    taskTimeout_ms: readInteger(settings, 'taskTimeout', 0, 2 ** 31 - 1) ?? HADOOP_DEFAULTS.taskTimeout_ms,
  }
}

function readInteger({ given, errors }: Settings, id: HadoopPropertyId, min: number, max?: number): number | undefined {
  const setting = given.get(id)
  if (setting === undefined) return undefined
  // Only the block size may have a unit, as in `64m`.
  const [, digits, unit] = (id === 'blockBytes' ? /^(\d+)([kmg])?$/i : /^(\d+)$/).exec(setting.value.trim()) ?? []
  const number = Number(digits) * 1024 ** (unit === undefined ? 0 : 1 + 'kmg'.indexOf(unit.toLowerCase()))
  if (number >= min && number <= (max ?? Number.MAX_SAFE_INTEGER)) return number
  const range = max === undefined ? `of at least ${min}` : `from ${min} to ${formatWithSeparators(max)}`
  errors.push({ path: setting.path, text: `expected a whole number ${range}, but found "${setting.value}"` })
  return undefined
}

function readSeparator({ given, errors, warnings }: Settings, id: HadoopPropertyId): ByteString {
  const setting = given.get(id)
  if (setting === undefined) return '\t'
  const { path, value } = setting
  const separator = encodeUtf8(value)
  if (!/^[^\r\n]+$/.test(value)) errors.push({ path, text: 'a separator must not be empty or contain a line break' })
  else if (value === '\\t')
    warnings.push({ path, text: 'Hadoop reads \\t as a backslash and a t. For a tab, omit this property.' })
  else if (id === 'keyFieldSeparator' && separator.length > 1)
    warnings.push({
      path,
      text: 'Hadoop miscounts key fields if the separator has several bytes. Use one ASCII character.',
    })
  return separator
}

/** Whether a name is the short name of a Hadoop class, or its full name in the older or the newer API. */
function isHadoopClass(name: string, shortName: string): boolean {
  return name.trim().replace(/^org\.apache\.hadoop\.(mapred\.lib|mapreduce\.lib\.partition)\./, '') === shortName
}

function readKeyFieldOptions({ given, errors }: Settings, id: HadoopPropertyId): string {
  const { path = '', value = '' } = given.get(id) ?? {}
  for (const word of findInvalidKeyFieldOptions(value)) {
    errors.push({ path, text: `"${word}" is not a valid option. Use -n, -r, -nr, or -k as in -k2,2nr or -k1.3,1.5.` })
  }
  return value
}

function warnIfGiven({ given, warnings }: Settings, id: HadoopPropertyId, text: string): void {
  const setting = given.get(id)
  if (setting !== undefined) warnings.push({ path: setting.path, text })
}

function readPartitioner(settings: Settings, separator: ByteString): KeyFieldOptions | undefined {
  const { path = '', value = 'HashPartitioner' } = settings.given.get('partitionerClass') ?? {}
  if (isHadoopClass(value, 'KeyFieldBasedPartitioner')) {
    const fields = readInteger(settings, 'partitionerFields', 1, 1_000_000)
    if (fields === undefined) return { options: readKeyFieldOptions(settings, 'partitionerOptions'), separator }
    warnIfGiven(settings, 'partitionerOptions', 'Hadoop ignores this property if num.key.fields.for.partition is set')
    return { options: `-k1,${fields}`, separator }
  }
  if (isHadoopClass(value, 'HashPartitioner')) {
    const text = 'Hadoop ignores this property unless you add -partitioner KeyFieldBasedPartitioner'
    warnIfGiven(settings, 'partitionerOptions', text)
    warnIfGiven(settings, 'partitionerFields', text)
  } else {
    settings.errors.push({ path, text: `${value} is not supported. Use KeyFieldBasedPartitioner or HashPartitioner.` })
  }
  return undefined
}

function readComparator(settings: Settings, separator: ByteString): KeyFieldOptions | undefined {
  const setting = settings.given.get('comparatorClass')
  if (setting === undefined) {
    const missing = `-D ${SUPPORTED_HADOOP_PROPERTIES.comparatorClass[0]}=KeyFieldBasedComparator`
    warnIfGiven(settings, 'comparatorOptions', `Hadoop ignores this property unless you add ${missing}`)
    return undefined
  }
  if (!isHadoopClass(setting.value, 'KeyFieldBasedComparator'))
    settings.errors.push({
      path: setting.path,
      text: `${setting.value} is not supported. Use KeyFieldBasedComparator.`,
    })
  return { options: readKeyFieldOptions(settings, 'comparatorOptions'), separator }
}

/**
 * Returns an error if the combiner would change the keys by accident. Hadoop splits the combiner's output lines into
 * key and value with the reducer's settings, which may differ from the mapper's settings.
 */
export function checkCombinerKeys({ mapOutput, reduceInputSeparator, reduceOutput }: JobSettings): ValidationError[] {
  const keyFields = mapOutput.separator === reduceInputSeparator ? mapOutput.keyFields : 1
  const settings = [
    reduceOutput.separator !== reduceInputSeparator &&
      'stream.reduce.output.field.separator to the value of stream.reduce.input.field.separator',
    reduceOutput.keyFields !== keyFields && `stream.num.reduce.output.key.fields to ${keyFields}`,
  ].filter((setting) => setting !== false)
  if (settings.length === 0) return []
  const text = `Hadoop divides the combiner’s output into key and value with the reducer’s settings. The keys can change, so equal keys may not arrive together at the reducer. To keep the keys, set ${settings.join(', and set ')}.`
  return [{ path: '-combiner', text }]
}

/** Returns the split size that Hadoop chooses for an input of this total size. */
export const hadoopSplitBytes = ({ splits: { maps, minBytes, blockBytes } }: JobSettings, inputBytes: number): number =>
  Math.max(1, minBytes, Math.min(Math.floor(inputBytes / Math.max(1, maps)), blockBytes))
