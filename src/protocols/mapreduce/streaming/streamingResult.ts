import type { InputSplitByteRange } from '../../../engine/input/inputSplits.ts'
import type { ByteString } from '../../../engine/input/utf8.ts'

export interface StreamingRunOptions {
  /** Called a few times per second, and when the last task has finished. */
  readonly onProgress?: (progress: StreamingProgress) => void
  /** Called before the first task starts, with the probable mistakes in the input files and scripts. */
  readonly onFileWarnings?: (warnings: readonly string[]) => void
  /** Records the input and output of every task, unless the job exceeds one of these limits. */
  readonly record?: StreamingJobCaptureLimits
  /** The base folder for relative paths. By default, it is the folder in which the user typed the command. */
  readonly folder?: string
  /** By default, the tasks also get the local files that their commands name. */
  readonly shipsOnlyListedFiles?: boolean
  /** By default, input files whose names start with `_` or `.` are skipped, as in Hadoop. */
  readonly readsHiddenFiles?: boolean
  /** Replaces the advice to use `-file`, which follows a task's error about a missing file. */
  readonly missingFileAdvice?: string
  /** These settings change the speed and the memory use, but never the output. */
  readonly resources?: Partial<StreamingJobResourceLimits>
}

export interface StreamingJobResourceLimits {
  readonly parallelTasks: number
  /** A map task sorts its output and writes it to disk when it has collected this many bytes. */
  readonly sortBufferBytes: number
  /** A map task also sorts and writes its output when it has collected this many lines. */
  readonly sortBufferLines: number
  /** The maximum number of sorted runs that are merged at once. At least 2. */
  readonly mergeFactor: number
}

/** The completed fraction (0 to 1) of each phase. */
interface StreamingProgress {
  readonly map: number
  readonly reduce: number
}

export interface StreamingJobCaptureLimits {
  /** The maximum total size of the input files and of all recorded lines. */
  readonly maxBytes: number
}

export interface StreamingResult {
  readonly mapTasks: number
  readonly reduceTasks: number
  /** The names of the files in the output folder, without `_SUCCESS`. */
  readonly partFiles: readonly string[]
  /** Hadoop's counters, such as `MAP_INPUT_RECORDS`. */
  readonly counters: Readonly<Record<string, number>>
  /** The counters of `reporter:counter:` lines, by group and name. */
  readonly userCounters: Readonly<Record<string, Readonly<Record<string, number>>>>
  /**
   * The local files that a command uses but that were not passed to `-file`. On a cluster, the tasks would lack them.
   */
  readonly unshippedFiles: readonly string[]
  /** Complete sentences for the user, mostly about things that would go wrong on a cluster. */
  readonly warnings: readonly string[]
  /**
   * The captured input and output of all tasks. Present only if the `record` option was set. It is `'tooLarge'` if the
   * data exceeded the size limit, which does not stop the job.
   */
  readonly recording?: CapturedStreamingJobData | 'tooLarge'
}

export interface CapturedStreamingJobData {
  /** The input files in the order of their map tasks. The content of a gzip file is decompressed. */
  readonly files: readonly { readonly name: string; readonly content: ByteString }[]
  /** The split size that Hadoop's rule gives for this job. A gzip file is always one split. */
  readonly splitBytes: number
  readonly maps: readonly CapturedMapTaskData[]
  /** Empty if the job has 0 reducers. */
  readonly reduces: readonly CapturedReduceTaskData[]
}

/** A line of a command's output, divided into key and value by the job's separator. */
export type StreamingKeyValuePair = readonly [key: ByteString, value: ByteString]

export interface CapturedMapTaskData extends InputSplitByteRange {
  /** An index into `files`. */
  readonly file: number
  /** The lines that the mapper read, without line endings. */
  readonly input: readonly ByteString[]
  /** The pairs that the mapper printed, in the order printed. */
  readonly output: readonly StreamingKeyValuePair[]
  /** For each reducer, the pairs that it fetches from this task: sorted, and combined if the job has a combiner. */
  readonly partitions: readonly (readonly StreamingKeyValuePair[])[]
}

export interface CapturedReduceTaskData {
  /** The pairs that the reducer read, in the order read. */
  readonly input: readonly StreamingKeyValuePair[]
  /** The pairs that the reducer printed. Each one is a line of the task's part file. */
  readonly output: readonly StreamingKeyValuePair[]
}

/** Thrown when a task fails or times out. The message is complete and can be printed as it is. */
export class StreamingTaskError extends Error {}
