import * as v from 'valibot'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { filesOfPythonJob, type PythonJob, type PythonJobFile, pythonJobSchema } from '../recorded/schema.ts'
import { SUPPORTED_HADOOP_PROPERTIES } from './hadoopProperties.ts'
import {
  checkCombinerKeys,
  parseJobSettings,
  parseNameValueArguments,
  type StreamingDiagnostics,
} from './jobSettings.ts'
import { parseStreamingFlags, type StreamingFlag } from './streamingFlags.ts'
import type { StreamingCommand, StreamingJob } from './streamingJob.ts'

const ALLOWED_FLAGS: readonly StreamingFlag[] = ['-D', '-partitioner', '-cmdenv']

/** Splits options into words as a shell does, so that the user can paste them from a command with several lines. */
export function splitShellWords(text: string): string[] {
  const words = text.replace(/\\\r?\n|\\\s*$/g, ' ').match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []
  return words.map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'))
}

const commandOf = (script: PythonJobFile | undefined): StreamingCommand | undefined =>
  script && { text: `python3 ${script.name}`, argv: ['python3', script.name] }

/** Returns the Streaming job that a Python job describes, and the mistakes in its files and options. */
export function parsePythonJob(python: PythonJob): StreamingDiagnostics & { readonly job: StreamingJob } {
  const { flags, errors } = parseStreamingFlags(splitShellWords(python.options))
  const diagnostics: StreamingDiagnostics = { errors, warnings: [] }
  for (const path of flags.keys())
    if (!ALLOWED_FLAGS.includes(path))
      errors.push({ path, text: `the editor sets this option itself. Use only ${ALLOWED_FLAGS.join(', ')} here.` })

  const given = parseJobSettings(flags, diagnostics)
  const counts = { maps: python.mappers, reducers: python.reducers }
  for (const id of ['maps', 'reducers'] as const) {
    const [name] = SUPPORTED_HADOOP_PROPERTIES[id]
    if (name in given.properties)
      errors.push({ path: `-D ${name}`, text: 'set this number in the field Mappers or Reducers instead' })
    for (const alias of SUPPORTED_HADOOP_PROPERTIES[id])
      Object.assign(given.properties, { [alias]: String(counts[id]) })
  }

  const files = filesOfPythonJob(python)
  const names = namesOfItems(files)
  for (const [i, name] of names.entries())
    if (names.indexOf(name) < i) errors.push({ path: name, text: 'two files have this name' })
  for (const issue of v.safeParse(pythonJobSchema, python).issues ?? []) {
    const file = files.find((other) => other === issue.path?.at(-1)?.input)
    errors.push({ path: file?.name || (v.getDotPath(issue) ?? ''), text: `expected ${issue.message}` })
  }

  const hasReducers = python.reducers > 0
  const job: StreamingJob = {
    ...given,
    reducers: python.reducers,
    splits: { ...given.splits, maps: python.mappers },
    inputs: ['input'],
    output: 'output',
    files: names.map((name) => ({ path: name, name })),
    mapper: commandOf(python.mapper),
    combiner: hasReducers ? commandOf(python.combiner) : undefined,
    reducer: hasReducers ? commandOf(python.reducer) : undefined,
    environment: Object.fromEntries(parseNameValueArguments('-cmdenv', flags.get('-cmdenv') ?? [], errors)),
  }
  if (job.combiner !== undefined) diagnostics.warnings.push(...checkCombinerKeys(job))
  return { ...diagnostics, job }
}
