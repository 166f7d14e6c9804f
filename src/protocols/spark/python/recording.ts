import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as v from 'valibot'
import { integerSchema, limitedListSchema, textSchema } from '../../../engine/scenario/schema.ts'
import { writtenFilesSchema } from '../../../engine/scenario/writtenFiles.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { isObjectOrArray } from '../../../engine/text/collections.ts'
import type { SparkConfig } from '../config.ts'
import { SPARK_PROGRAM_LIMITS } from '../program/limits.ts'
import type { SparkRecord } from '../program/types.ts'
import type { PysparkRecording } from './recordingField.ts'

/** runtime/pyspark/recorder.py stops recording when a run exceeds one of these limits. */
export const PYSPARK_RECORDING_LIMITS = {
  rdds: SPARK_PROGRAM_LIMITS.rdds,
  actions: SPARK_PROGRAM_LIMITS.actions,
  partitions: SPARK_PROGRAM_LIMITS.partitionsPerRdd,
  records: SPARK_PROGRAM_LIMITS.recordsPerPartition,
  /** All records as JSON, and the printed output. */
  characters: 4_000_000,
  /** Deeper parts of a record are left out. */
  depth: 12,
} as const

const limits = PYSPARK_RECORDING_LIMITS
/** The lineage and the commas between records add to the length of a run. */
const MAX_RUN_CHARACTERS = 2 * limits.characters

const isRecord = (value: unknown, depth: number): boolean =>
  !isObjectOrArray(value) || (depth > 0 && Object.values(value).every((item) => isRecord(item, depth - 1)))

const list = <Item extends v.GenericSchema>(item: Item, max: number) => limitedListSchema(item, max, 'items')
const amount = integerSchema(0, Number.MAX_SAFE_INTEGER)
const partition = integerSchema(0, limits.partitions - 1)
const line = integerSchema(1, SPARK_PROGRAM_LIMITS.sourceCharacters)
const operation = v.pipe(v.string(), v.regex(/^[a-z]{1,40}$/i))
const record = v.custom<SparkRecord>((value) => value !== undefined && isRecord(value, limits.depth))
const records = v.array(record)

const dependency = v.variant('kind', [
  v.strictObject({
    kind: v.literal('narrow'),
    parent: amount,
    offset: partition,
    groups: v.exactOptional(list(list(partition, limits.partitions), limits.partitions)),
  }),
  v.strictObject({ kind: v.literal('shuffle'), parent: amount, shuffle: integerSchema(0, limits.rdds) }),
])

const rdd = v.strictObject({
  name: v.nullable(textSchema(200)),
  operation,
  line,
  column: amount,
  iteration: amount,
  partitions: integerSchema(0, limits.partitions),
  partitioner: v.nullable(v.picklist(['hash', 'range', 'custom'])),
  dependencies: list(dependency, limits.partitions),
  isInternal: v.exactOptional(v.boolean()),
  splits: v.exactOptional(list(v.strictObject({ file: amount, offset: amount, length: amount }), limits.partitions)),
  unpersistCalls: v.exactOptional(
    list(v.strictObject({ line, rddCount: amount, actionCount: amount }), limits.actions),
  ),
})

const action = v.strictObject({
  operation,
  rdd: amount,
  line,
  jobs: list(v.pipe(list(partition, limits.partitions), v.nonEmpty()), limits.partitions),
  count: v.exactOptional(amount),
  sortPreparation: v.exactOptional(v.picklist(['count', 'sample'])),
  purpose: v.exactOptional(v.picklist(['count', 'range', 'checkpoint'])),
  returnsNothing: v.exactOptional(v.boolean()),
  outputPath: v.exactOptional(textSchema(SPARK_PROGRAM_LIMITS.pathCharacters)),
  /** The text that the program printed since the start of the previous action. */
  printedBefore: v.string(),
  /** The number of RDDs that exist when the action starts, and the ids of those that are marked as cached. */
  rddCount: amount,
  cached: list(amount, limits.rdds),
  /** The partitions that the tasks computed, by `RDD_PARTITION`, unless an earlier action got the same records. */
  partitions: v.record(v.string(), records),
  /** One entry for each partition in `jobs`. */
  taskResults: list(records, limits.partitions),
  result: record,
})

export const pysparkWarningsSchema = v.array(v.strictObject({ code: operation, line, text: textSchema(20_000) }))

const runSchema = v.strictObject({
  rdds: list(rdd, limits.rdds),
  /** The records of each shuffle, by map task and then by bucket. */
  shuffles: v.record(v.string(), list(list(records, limits.partitions), limits.partitions)),
  actions: list(action, limits.actions),
  printedLast: v.string(),
  cachedLast: list(amount, limits.rdds),
  warnings: pysparkWarningsSchema,
  writtenFiles: v.exactOptional(writtenFilesSchema),
})

export type RecordedPysparkRun = v.InferOutput<typeof runSchema>

/** Only for a recording that `findRecordingProblem` has accepted. */
export const recordedRunOf = ({ run }: Pick<PysparkRecording, 'run'>) => run as RecordedPysparkRun

/** Returns the text that the program has printed after this many actions have returned, or all of its output. */
export function printedOutputOf(recording: PysparkRecording, finishedActions = Number.POSITIVE_INFINITY): string {
  const { actions, printedLast } = recordedRunOf(recording)
  return [...actions.map(({ printedBefore }) => printedBefore), printedLast].slice(0, finishedActions + 1).join('')
}

export function checksumOfRecording(
  { program, input }: Pick<SparkConfig, 'program' | 'input'>,
  recording: Omit<PysparkRecording, 'checksum'>,
): string {
  return bytesToHex(sha1(utf8ToBytes(toCanonicalJson([program, input, recording.arguments, recording.run]))))
}

/** Whether every index in the run refers to something that exists, so that the scheduler can rely on it. */
function isConsistent({ rdds, shuffles, actions }: RecordedPysparkRun): boolean {
  const shuffleIds = new Set<number>()
  const areRddsValid = rdds.every(({ dependencies, partitions }, id) =>
    dependencies.every((dependency) => {
      if (dependency.parent >= id) return false
      const parentPartitions = rdds[dependency.parent]?.partitions ?? 0
      if (dependency.kind === 'narrow') return (dependency.groups ?? []).flat().every((i) => i < parentPartitions)
      const isNew = shuffleIds.size < shuffleIds.add(dependency.shuffle).size
      return isNew && (shuffles[dependency.shuffle] ?? []).every(({ length }) => length === partitions)
    }),
  )
  const areActionsValid = actions.every(({ rdd, rddCount, jobs, taskResults }, index) => {
    const partitions = jobs.flat()
    return (
      rdd < rddCount &&
      rddCount <= (actions[index + 1]?.rddCount ?? rdds.length) &&
      partitions.length === taskResults.length &&
      partitions.every((partition, i) => partition < (partitions[i + 1] ?? rdds[rdd]?.partitions ?? 0))
    )
  })
  return areRddsValid && areActionsValid
}

/** Says why a recording cannot be replayed. The checksum detects an edit, but anybody can compute a new one. */
export function findRecordingProblem(config: SparkConfig, recording: PysparkRecording): string | undefined {
  const parsed = v.safeParse(runSchema, recording.run, { abortEarly: true })
  if (!parsed.success) return `The recording is damaged at ${v.getDotPath(parsed.issues[0])?.slice(0, 100)}.`
  // The written files have their own limit.
  if (JSON.stringify({ ...recording.run, writtenFiles: undefined }).length > MAX_RUN_CHARACTERS)
    return 'The recording is too large.'
  if (!isConsistent(parsed.output)) return 'The recording is damaged: its lineage and its actions do not fit together.'
  return checksumOfRecording(config, recording) === recording.checksum
    ? undefined
    : 'The program, its input or its recording has changed since the program ran.'
}
