import type { PysparkRecording } from '../python/recordingField.ts'

/** Any JSON value. A pair is an array with two elements. */
export type SparkRecord =
  null | boolean | number | string | readonly SparkRecord[] | { readonly [field: string]: SparkRecord }

export type SparkRecords = readonly SparkRecord[]

export interface SparkProgram {
  readonly source: string
  /** The input files. In `data`, each character represents one byte of UTF-8. */
  readonly files: readonly { readonly name: string; readonly data: string }[]
  /** The default number of partitions of `sc.parallelize`. In Spark, it is the number of cores of all executors. */
  readonly defaultParallelism: number
  /** The recorded run of a Python program. */
  readonly recording?: PysparkRecording
}

/**
 * Whether two programs have the same code, settings and files. Two files count as equal if they have the same name and
 * `keyOfData` returns the same value for their contents.
 */
export const isSameSparkProgram = (
  a: SparkProgram,
  b: SparkProgram,
  keyOfData: (data: string) => unknown = String,
): boolean =>
  a.source === b.source &&
  a.recording?.checksum === b.recording?.checksum &&
  a.defaultParallelism === b.defaultParallelism &&
  a.files.length === b.files.length &&
  a.files.every(({ name, data }, i) => name === b.files[i]?.name && keyOfData(data) === keyOfData(b.files[i].data))

/** A probable mistake in a program that still runs. */
export interface SparkWarning {
  /** The kind of mistake. A run reports each kind once for each line. */
  readonly code: string
  readonly line: number
  readonly text: string
}

export type RddDependency =
  /**
   * Partition `p` needs partition `p - offset` of the parent, if that exists. Only `union` has an offset above 0. With
   * `groups`, as in `coalesce` and `cartesian`, it needs the partitions in `groups[p]` instead.
   */
  | {
      readonly kind: 'narrow'
      readonly parent: number
      readonly offset: number
      readonly groups?: readonly (readonly number[])[]
    }
  /** Every partition needs records from every partition of the parent. Shuffles are numbered from 0. */
  | { readonly kind: 'shuffle'; readonly parent: number; readonly shuffle: number }

/** One node of the lineage graph. Each operation creates one RDD, even where Spark uses several internally. */
export interface Rdd {
  /** The index in the lineage. Parents have smaller ids than their children. */
  readonly id: number
  /** The variable that the source assigns the RDD to. Null for an RDD in the middle of a chain of calls. */
  readonly name: string | null
  /** The name of the method that the program called. */
  readonly operation: string
  /** Set if another operation or an action created the RDD as one of its steps, so the program never sees the RDD. */
  readonly isInternal?: boolean
  /** The position of the call in the source, starting at 1. All iterations of a loop have the same position. */
  readonly line: number
  readonly column: number
  /** The number of earlier RDDs from the same position: 0 in the first iteration of a loop, 1 in the second. */
  readonly iteration: number
  readonly partitions: number
  /** 'hash' if each key is known to be in the partition that `HashPartitioner(partitions)` assigns to it. */
  readonly partitioner: 'hash' | 'range' | 'custom' | null
  /** Identifies a 'range' or 'custom' partitioner, by the id of the first RDD that used it. */
  readonly partitionFunction?: number
  readonly dependencies: readonly RddDependency[]
  /** Whether the program has called `cache()` on the RDD so far, and no `unpersist()` since. */
  readonly isCached: boolean
  /** Set once a job has saved the RDD to reliable storage. Tasks then read it there, and not from its dependencies. */
  readonly isCheckpointed?: boolean
  /** The calls of `unpersist()` so far. `rddCount` is the number of RDDs that the program had created before the call. */
  readonly unpersistCalls?: readonly { readonly line: number; readonly rddCount: number }[]
  /** Only for an RDD that reads files: the bytes of the input that each partition reads. */
  readonly splits?: readonly { readonly file: number; readonly offset: number; readonly length: number }[]
}

export interface RddAction {
  readonly operation: string
  readonly rdd: number
  readonly line: number
  /** The number of records, for an action such as `take` or `top`. */
  readonly count?: number
  /** The partitions of each job, if they are known in advance. No partition may appear twice. */
  readonly jobs?: readonly (readonly number[])[]
  /**
   * Set if `operation` is a sort, which counts or samples its input to choose a key range for each partition. The
   * program does not see the result.
   */
  readonly sortPreparation?: 'count' | 'sample'
  /**
   * Set if the program does not see the result, because the job only counts the records or finds the range of their
   * values for `operation`, or saves a checkpoint.
   */
  readonly purpose?: 'count' | 'range' | 'checkpoint'
  /** The number of key ranges that a sort asks for. */
  readonly sortPartitions?: number
  /** Set for an action such as `foreach`. Its result is null. */
  readonly returnsNothing?: boolean
  /** The folder that `saveAsTextFile` writes. Each task result holds the lines of one file. */
  readonly outputPath?: string
}

/**
 * The program, paused at an action or finished. Only `rdds` and `action` are plain data. The methods throw a
 * `UserCodeError` if the user's code fails or exceeds a limit.
 */
export interface SparkProgramState {
  /** Every RDD that the program has created so far. */
  readonly rdds: readonly Rdd[]
  /** The first action that has no result yet. Null if the program has finished. */
  readonly action: RddAction | null
  /** The work of running the program from its start to this point. */
  readonly replayWork: number
  /** The warnings about the driver's code, followed by those from the calls of this object's methods. */
  readonly warnings: readonly SparkWarning[]
  /** The length of the earlier actions' results, as JSON. */
  readonly resultCharacters: number
  /**
   * Computes one partition. `inputs` has one list for each dependency: the records of the parent's partitions (none if
   * a `union` does not need this parent), or the shuffle buckets for this partition, concatenated in map task order.
   */
  computePartition(rdd: number, partition: number, inputs: readonly SparkRecords[]): SparkRecords
  /**
   * The map side of a shuffle: divides one partition of the parent into one bucket for each partition of the child.
   * `reduceByKey` and `distinct` combine the records first.
   */
  writeShuffle(shuffle: number, records: SparkRecords, partition: number): readonly SparkRecords[]
  /**
   * The partitions that the action's next job must compute, or none if the action is complete.
   * `taskResults` holds the results of the earlier jobs, by partition.
   */
  nextJobPartitions(taskResults: readonly SparkRecords[]): readonly number[]
  /** A task of the final stage sends this result to the driver: its records, `[count]`, or `[reduced value]`. */
  computeTaskResult(records: SparkRecords, partition: number): SparkRecords
  /** The value that the action returns to the program. `taskResults` is in the order of the partitions. */
  mergeTaskResults(taskResults: readonly SparkRecords[]): SparkRecord
}
