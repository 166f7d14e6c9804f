import { jobsOf, userJobsOf } from '../chain/jobs.ts'
import type { MapReduceConfig } from '../config.ts'
import { decodeUtf8 } from '../data/byteStrings.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import { inputSplitRanges } from '../data/inputSplits.ts'
import { formatOutputFile } from '../data/outputFile.ts'
import { firstRecordOffset, readRecordsOfSplit } from '../data/recordReader.ts'
import { executeMapTask, executeReduceTask, type JobProcessingOptions } from '../data/taskExecution.ts'
import { type MapReduceSettings, mapReduceSettingsOf } from '../settings.ts'
import { type JobInputFile, type MapOutputPartition, nameOfOutputFile } from '../state.ts'
import { formatFunctionFailureReason, type JobFunctionName } from '../text/failures.ts'
import { checkMapOutputSize, checkReduceOutputSize } from './outputLimit.ts'
import { catchUserFunctionError, UserFunctionError } from './sandbox.ts'

/** The input on which a function failed: a line for map, two keys for compare, and otherwise one key. */
export type FailedRecord =
  | { readonly kind: 'line'; readonly file: string; readonly lineNumber: number; readonly text: string }
  /** The keys as JSON: `"rose"` or `["rose",2]`. */
  | { readonly kind: 'keys'; readonly keys: readonly string[] }

export interface JobTrialFailure {
  /** The index of the job in `userJobsOf(config)`. */
  readonly job: number
  /** The round of a repeated job, starting at 1. Absent if the job runs once. */
  readonly round?: number
  readonly function: JobFunctionName
  /** The line in the function's source code, or null if it is not known. */
  readonly line: number | null
  readonly message: string
  /** Absent if no single record caused the failure, as with a syntax error. */
  readonly record?: FailedRecord
}

type TaskFailure = Omit<JobTrialFailure, 'job' | 'round'>

/**
 * Runs a scenario's jobs on its input, task by task but without a cluster, and returns the first failure. The sandbox
 * must be loaded. After the scenario's functions have been precomputed, all results come from the cache.
 *
 * @param texts the contents of the scenario's external files, by path.
 */
export function tryJobs(
  config: MapReduceConfig,
  texts?: Readonly<Record<string, string>>,
): JobTrialFailure | undefined {
  const settings = mapReduceSettingsOf(config)
  const listIndexes = userJobsOf(config).flatMap(({ repeat = 1 }, index) => Array<number>(repeat).fill(index))
  let files: readonly JobInputFile[] = jobInputFiles(config, texts)
  for (const [index, { functions, reducers, round }] of jobsOf(config).entries()) {
    if (functions === undefined) return undefined
    const map = index === 0 ? settings.shape.map : 'words'
    const shape: JobProcessingOptions = { ...settings.shape, map, own: functions, reducers }
    const result = runJob(files, { ...settings, shape, fileCount: files.length })
    if (!Array.isArray(result))
      return { job: listIndexes[index] ?? 0, ...(round !== undefined && { round }), ...result }
    files = result
  }
  return undefined
}

/** Returns the job's output files, or its first failure. */
function runJob(files: readonly JobInputFile[], settings: MapReduceSettings): JobInputFile[] | TaskFailure {
  const { shape, splitBytes } = settings
  const mapOutputs: MapOutputPartition[][] = []
  for (const { name, data } of files) {
    for (const range of inputSplitRanges(data.length, splitBytes)) {
      const split = { ...range, fileBytes: data.length }
      const records = readRecordsOfSplit(split, data.slice(range.offset), shape.map)
      const result = catchUserFunctionError(() =>
        checkMapOutputSize(executeMapTask(records, shape, name), split, settings),
      )
      if (!(result instanceof UserFunctionError)) {
        mapOutputs.push(result.output)
        continue
      }
      const index = result.inputs[0]?.index
      if (result.failure.name !== 'map' || index === undefined) return describeFailure(result)
      const earlierText = data.slice(0, firstRecordOffset(range.offset, data, range.offset, shape.map))
      const lineNumber = earlierText.split(shape.map === 'pairs' ? '\n' : /\r\n?|\n/).length + index
      const text = decodeUtf8(records[index] ?? '')
      return { ...describeFailure(result), record: { kind: 'line', file: name, lineNumber, text } }
    }
  }
  const outputFiles: JobInputFile[] = []
  for (let reducer = 0; reducer < shape.reducers; reducer++) {
    const pieces = mapOutputs.flatMap((output) => output[reducer] ?? [])
    const result = catchUserFunctionError(() =>
      checkReduceOutputSize(executeReduceTask(pieces, pieces.length, shape.own), settings),
    )
    if (result instanceof UserFunctionError) return describeFailure(result)
    outputFiles.push({ name: nameOfOutputFile(reducer), data: formatOutputFile(result.output) })
  }
  return outputFiles
}

function describeFailure({ failure, inputs }: UserFunctionError): TaskFailure {
  const keys = inputs.map(({ key }) => JSON.stringify(key))
  return {
    function: failure.name,
    line: failure.line,
    message: formatFunctionFailureReason(failure),
    ...(keys.length > 0 && { record: { kind: 'keys', keys } }),
  }
}
