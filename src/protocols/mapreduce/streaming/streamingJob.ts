import type { ByteString } from '../../../engine/input/utf8.ts'
import type { KeyFieldOptions } from '../hadoop/keyFields.ts'
import type { KeyValueLineFormat } from '../hadoop/keyValueLines.ts'

export const STREAMING_COMMAND_ROLES = ['mapper', 'combiner', 'reducer'] as const
export type StreamingCommandRole = (typeof STREAMING_COMMAND_ROLES)[number]

/** A mapper, combiner or reducer. */
export interface StreamingCommand {
  /** The command as the user typed it. */
  readonly text: string
  /** The program and its arguments. Hadoop splits the text at spaces and quotes, and starts no shell. */
  readonly argv: readonly [program: string, ...args: string[]]
}

/** A file or folder from `-file` or `-files`, which every task finds in its working directory. */
export interface FileShippedToTasks {
  /** The local path, without `file://` and `#link`. */
  readonly path: string
  /** The name in the working directory. */
  readonly name: string
}

/** A Hadoop Streaming job, as parsed from the command line. No path has been checked yet. */
export interface StreamingJob {
  /** Files, folders and glob patterns. */
  readonly inputs: readonly string[]
  readonly output: string
  /** If omitted, the map tasks output their input lines unchanged, as `cat` does. */
  readonly mapper?: StreamingCommand
  readonly combiner?: StreamingCommand
  /** If omitted, the sorted pairs are the output. */
  readonly reducer?: StreamingCommand
  /** The number of reduce tasks. With 0, each map task writes an output file, unsorted and without the combiner. */
  readonly reducers: number
  readonly files: readonly FileShippedToTasks[]
  /** The variables from `-cmdenv`. */
  readonly environment: Readonly<Record<string, string>>
  /**
   * Every `-D` property, under both its Hadoop 1 name and its current name. Hadoop passes the properties to the
   * commands as environment variables.
   */
  readonly properties: Readonly<Record<string, string>>
  /** How the mapper's output lines are split into key and value. */
  readonly mapOutput: KeyValueLineFormat
  /** Joins key and value in the input of the reducer and the combiner, even if the value is empty. */
  readonly reduceInputSeparator: ByteString
  /** How the output lines of the reducer and the combiner are split into key and value. */
  readonly reduceOutput: KeyValueLineFormat
  /** If given, it replaces `reduceOutput` for the combiner. Hadoop has no such setting. */
  readonly combinerOutput?: KeyValueLineFormat
  /** Joins key and value in the output files, even if the value is empty. */
  readonly outputSeparator: ByteString
  /** The options of KeyFieldBasedPartitioner. If omitted, the whole key is hashed. */
  readonly partitioner?: KeyFieldOptions
  /** The options of KeyFieldBasedComparator. If omitted, keys are sorted by their bytes. */
  readonly comparator?: KeyFieldOptions
  /** Hadoop's split size is `max(minBytes, min(total input bytes / maps, blockBytes))`. */
  readonly splits: { readonly maps: number; readonly minBytes: number; readonly blockBytes: number }
  /** A task fails if it reads no input, writes no output and reports no progress for this long. 0 means no limit. */
  readonly taskTimeout_ms: number
}
