// The interface of runtime/record_program.py, which runs in Pyodide or in the computer's own Python.

import * as v from 'valibot'
import { unescapeDataFile } from '../../../engine/input/dataFile.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { type WRITTEN_FILE_LIMITS, writtenFilesSchema } from '../../../engine/scenario/writtenFiles.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { SparkConfig } from '../config.ts'
import { type NotebookJobSettings, notebookJobSchema } from './notebookJobs.ts'
import { checksumOfRecording, PYSPARK_RECORDING_LIMITS, pysparkWarningsSchema, recordedRunOf } from './recording.ts'
import type { PysparkRecording } from './recordingField.ts'

export interface PysparkRequest {
  readonly source: string
  /** The program's `__file__`. */
  readonly path: string
  readonly arguments: readonly string[]
  /** The default number of partitions, unless the program names a master such as `local[4]`. */
  readonly parallelism: number
  /** If present, the program runs in a temporary folder with these files. */
  readonly files?: readonly { readonly name: string; readonly text: string }[] | undefined
  /** Whether printed text also goes to the standard output of Python. */
  readonly hasTerminal: boolean
  /** If present, the reply has the files that the program wrote. Python must be able to import `written_files`. */
  readonly writtenFileLimits?: typeof WRITTEN_FILE_LIMITS
  readonly notebookJobs?: NotebookJobSettings | undefined
}

/** A program without a terminal is stopped when it has printed this much. */
export const MAX_PYSPARK_OUTPUT_CHARACTERS = 5_000_000

export const formatPysparkRequest = (request: PysparkRequest): string =>
  JSON.stringify({
    ...request,
    files: request.files?.map(({ name, text }) => ({ name, bytes: unescapeDataFile(text) })),
    limits: PYSPARK_RECORDING_LIMITS,
    maxOutputCharacters: MAX_PYSPARK_OUTPUT_CHARACTERS,
  })

const { rdds, actions, partitions, records, characters } = PYSPARK_RECORDING_LIMITS
const EXCEEDED_LIMITS = {
  rdds: `creates more than ${rdds} RDDs. Use fewer iterations`,
  actions: `calls more than ${actions} actions. Use fewer iterations`,
  partitions: `has an RDD with more than ${partitions} partitions. Pass a smaller number of partitions, also to each join`,
  records: `has a partition with more than ${formatCountWithSeparators(records, 'record')}. Use a smaller input`,
  characters: `has more than ${characters / 1e6} MB of records and output. Use a smaller input`,
}
const MAX_REASON_CHARACTERS = 1000

const replySchema = v.object({
  error: v.optional(v.object({ reason: v.string(), line: v.nullable(v.pipe(v.number(), v.integer())) })),
  output: v.string(),
  warnings: pysparkWarningsSchema,
  exceededLimit: v.nullable(v.picklist(['rdds', 'actions', 'partitions', 'records', 'characters'])),
  /** The absolute paths of the files that `textFile` has read. */
  filesRead: v.array(v.string()),
  writtenFiles: v.nullish(writtenFilesSchema),
  /** The number of mrjob jobs that a notebook has started. */
  jobCount: v.number(),
  pendingJob: v.nullable(notebookJobSchema),
  run: v.optional(v.looseObject({})),
})

export type PysparkReply = Omit<v.InferOutput<typeof replySchema>, 'error'> & { readonly error?: UserCodeError }

/** The program runs in the same interpreter as the recorder, so its reply is not trusted. */
export function parsePysparkReply(json: string): PysparkReply {
  const { error, ...reply } = v.parse(replySchema, JSON.parse(json))
  return { ...reply, ...(error && { error: new UserCodeError(error.reason.slice(0, MAX_REASON_CHARACTERS), error) }) }
}

export const hasNoRdd = ({ run }: PysparkReply): boolean =>
  run !== undefined && recordedRunOf({ run }).rdds?.length === 0

/** Returns the value for `config.recording`. Throws a `UserCodeError` if the run exceeded a limit. */
export function createPysparkRecording(
  config: Pick<SparkConfig, 'program' | 'input'>,
  args: readonly string[],
  { run, warnings, writtenFiles, exceededLimit }: PysparkReply,
): PysparkRecording {
  if (exceededLimit !== null)
    throw new UserCodeError(`The run is too large to step through, because it ${EXCEEDED_LIMITS[exceededLimit]}.`)
  const recording = { arguments: [...args], run: { ...run, warnings, ...(writtenFiles && { writtenFiles }) } }
  return { checksum: checksumOfRecording(config, recording), ...recording }
}
