import * as v from 'valibot'
import { integerSchema } from '../../../engine/scenario/schema.ts'
import { optionalField, strictObjectSchema, withDescription } from '../../../engine/scenario/schemaHelpers.ts'
import { writtenFilesSchema } from '../../../engine/scenario/writtenFiles.ts'

/**
 * The limits of a prerecorded job. `records` limits the total number of pairs and output lines, and `bytes` their total
 * size. With these limits, an exported scenario still fits into `MAX_SCENARIO_CHARACTERS`.
 */
export const PRERECORDED_JOB_LIMITS = { command: 500, records: 250_000, bytes: 4_000_000 } as const

const displayText = v.pipe(
  v.string('text'),
  v.maxLength(PRERECORDED_JOB_LIMITS.command, `at most ${PRERECORDED_JOB_LIMITS.command} characters`),
)
const line = v.pipe(v.string('text'), v.regex(/^[^\n]*$/, 'text on one line'))
const pairs = v.array(v.strictTuple([line, line], 'a pair [key, value]'))
const checksum = v.pipe(v.string('a checksum'), v.regex(/^[0-9a-f]{8}$/, 'a checksum of 8 hexadecimal digits'))

const keyFieldOptions = strictObjectSchema({
  options: withDescription('The key fields, in the style of Unix sort, such as `-k1,1 -k2,2nr`.', displayText),
  separator: withDescription(
    'The separator between the fields of a key.',
    v.pipe(displayText, v.minLength(1, 'at least one character')),
  ),
})

const mapTask = strictObjectSchema({
  input_checksum: withDescription('A checksum of the lines that the mapper read from its input split.', checksum),
  output: withDescription('The pairs that the mapper wrote, in order.', pairs),
  combined: optionalField('The pairs that the combiner wrote: one list for each reducer.', v.array(pairs)),
  lines: optionalField('In a job without reducers, the lines of the map task’s output file.', v.array(line)),
  checksum: withDescription('A checksum of the recorded pairs and lines, which detects edits.', checksum),
})

const reduceTask = strictObjectSchema({
  input: withDescription('The pairs that the reducer read, in order.', pairs),
  output: withDescription('The lines of the reducer’s output file.', v.array(line)),
  checksum: withDescription('A checksum of the recorded pairs and lines, which detects edits.', checksum),
})

/** The limits of a Python job: the characters of one file, and the number of helper files. */
export const PYTHON_JOB_LIMITS = { characters: 200_000, helpers: 20 } as const

const pythonFile = strictObjectSchema({
  name: withDescription(
    'The name of the file in each task’s working directory.',
    v.pipe(v.string('a name'), v.regex(/^\w[\w.-]{0,59}$/, 'a file name of at most 60 letters, digits and _ . -')),
  ),
  text: withDescription(
    'The contents of the file.',
    v.pipe(
      v.string('text'),
      v.maxLength(PYTHON_JOB_LIMITS.characters, `at most ${PYTHON_JOB_LIMITS.characters} characters`),
    ),
  ),
})

const optionsText = v.pipe(v.string('text'), v.maxLength(5000, 'at most 5000 characters'))

const pythonJobFields = {
  mapper: withDescription('The mapper script.', pythonFile),
  combiner: optionalField('The combiner script.', pythonFile),
  reducer: optionalField('The reducer script. By default, the sorted pairs are the output.', pythonFile),
  helpers: withDescription(
    'The modules and data files that the scripts use.',
    v.pipe(v.array(pythonFile), v.maxLength(PYTHON_JOB_LIMITS.helpers, `at most ${PYTHON_JOB_LIMITS.helpers} files`)),
  ),
  mappers: withDescription('The wanted number of map tasks, as in `mapreduce.job.maps`.', integerSchema(1, 2000)),
  reducers: withDescription('The number of reduce tasks.', integerSchema(0, 100)),
  options: withDescription('Further options of Hadoop Streaming: `-D`, `-partitioner` and `-cmdenv`.', optionsText),
}

export const pythonJobSchema = strictObjectSchema(pythonJobFields)

/** The scripts and settings of a Streaming job that the job editor can run. */
export type PythonJob = v.InferOutput<typeof pythonJobSchema>
export type PythonJobFile = PythonJob['mapper']

const pythonProgramFields = {
  kind: withDescription(
    'The library that the program uses: mrjob, or a module in the style of `MapReduce.py`.',
    v.picklist(['mrjob', 'MapReduce.py'], '"mrjob" or "MapReduce.py"'),
  ),
  file: withDescription('The program.', pythonFile),
  helpers: pythonJobFields.helpers,
  arguments: withDescription('The program’s own arguments, as on a command line.', optionsText),
  mappers: pythonJobFields.mappers,
  reducers: pythonJobFields.reducers,
}

export const pythonProgramSchema = strictObjectSchema(pythonProgramFields)

/** A job whose mapper and reducer are in one file, with its settings. */
export type PythonProgram = v.InferOutput<typeof pythonProgramSchema>

const recordedTaskFields = {
  mapper: optionalField('The mapper command. The page shows it as text and never runs it.', displayText),
  combiner: optionalField('The combiner command. The page shows it as text and never runs it.', displayText),
  reducer: optionalField('The reducer command. The page shows it as text and never runs it.', displayText),
  partitioner: optionalField(
    'The settings of KeyFieldBasedPartitioner. By default, the hash of the whole key chooses the reducer.',
    keyFieldOptions,
  ),
  comparator: optionalField(
    'The settings of KeyFieldBasedComparator. By default, keys are sorted by their bytes.',
    keyFieldOptions,
  ),
  maps: withDescription('The map tasks: one for each input split, in order.', v.array(mapTask)),
  reduces: withDescription(
    'The reduce tasks, in order. The list is empty if the job has no reducers.',
    v.array(reduceTask),
  ),
}

/** The schema of `config.job.recorded`. */
export const prerecordedJobSchema = strictObjectSchema({
  python: optionalField(
    'The source of a Python job from the job editor. Opening the scenario never runs it.',
    strictObjectSchema({
      ...pythonJobFields,
      checksum: withDescription('A checksum of the other fields, which detects edits.', checksum),
    }),
  ),
  program: optionalField(
    'The source of a job that is one Python program. Opening the scenario never runs it.',
    strictObjectSchema({
      ...pythonProgramFields,
      checksum: withDescription('A checksum of the other fields, which detects edits.', checksum),
    }),
  ),
  written: optionalField(
    'The files that the tasks of a Python job wrote in the page. A text file has `text`, a binary file has `base64`, and a file that was too large has neither.',
    writtenFilesSchema,
  ),
  ...recordedTaskFields,
  later_jobs: optionalField(
    'The further jobs of a chain, such as the later steps of an mrjob program. Each reads the output files of the previous job.',
    v.array(
      strictObjectSchema({
        split_bytes: withDescription('The split size of this job.', integerSchema(1, Number.MAX_SAFE_INTEGER)),
        ...recordedTaskFields,
      }),
    ),
  ),
})

/** A run of `clusterscope streaming` or of a Python job: what each task read and wrote. All strings are text, not bytes. */
export type PrerecordedJob = v.InferOutput<typeof prerecordedJobSchema>
export type PrerecordedMapTask = PrerecordedJob['maps'][number]
export type PrerecordedReduceTask = PrerecordedJob['reduces'][number]
export type PrerecordedKeyValuePair = PrerecordedMapTask['output'][number]

/** Returns the scenario's prerecorded job, which in a chain is the first job, or undefined if it has none. */
export function prerecordedJobOf({ job }: { readonly job?: unknown }): PrerecordedJob | undefined {
  return typeof job === 'object' && job !== null && 'recorded' in job ? (job.recorded as PrerecordedJob) : undefined
}

/** Returns the prerecorded jobs in the order in which they run. The list is empty for any other kind of job. */
export function prerecordedJobsOf(config: {
  readonly job?: unknown
}): readonly (PrerecordedJob & { readonly split_bytes?: number })[] {
  const first = prerecordedJobOf(config)
  return first === undefined ? [] : [first, ...(first.later_jobs ?? [])]
}

/** Returns the source of the scenario's job, or undefined if the job is not a single Python program. */
export function pythonProgramOf(config: { readonly job?: unknown }): PythonProgram | undefined {
  const stored = prerecordedJobOf(config)?.program
  if (stored === undefined) return undefined
  const { checksum: _, ...program } = stored
  return program
}

/** Returns the scripts of a Python job, followed by its helper files. */
export const filesOfPythonJob = ({
  mapper,
  combiner,
  reducer,
  helpers,
}: Pick<PythonJob, 'mapper' | 'combiner' | 'reducer' | 'helpers'>): PythonJobFile[] =>
  [mapper, combiner, reducer, ...helpers].filter((file) => file !== undefined)

/** Returns the source of the scenario's job, or undefined if the job is not a Python job. */
export function pythonJobOf(config: { readonly job?: unknown }): PythonJob | undefined {
  const python = prerecordedJobOf(config)?.python
  if (python === undefined) return undefined
  const { checksum: _, ...job } = python
  return job
}
