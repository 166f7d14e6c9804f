/** Any JSON value. A pair is an array with two elements. */
export type SparkRecord =
  | null
  | boolean
  | number
  | string
  | readonly SparkRecord[]
  | { readonly [field: string]: SparkRecord }

export type SparkRecords = readonly SparkRecord[]

export interface SparkProgram {
  readonly source: string
  /** The input files. In `data`, each character represents one byte of UTF-8. */
  readonly files: readonly { readonly name: string; readonly data: string }[]
  /** The default number of partitions of `sc.parallelize`. In Spark, it is the number of cores of all executors. */
  readonly defaultParallelism: number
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

type RddOperation =
  | 'textFile'
  | 'parallelize'
  | 'map'
  | 'flatMap'
  | 'filter'
  | 'mapValues'
  | 'keys'
  | 'values'
  | 'union'
  | 'distinct'
  | 'groupByKey'
  | 'reduceByKey'
  | 'join'
  | 'partitionBy'

export type RddDependency =
  /** Partition `p` needs partition `p - offset` of the parent, if that exists. Only `union` has an offset above 0. */
  | { readonly kind: 'narrow'; readonly parent: number; readonly offset: number }
  /** Every partition needs records from every partition of the parent. Shuffles are numbered from 0. */
  | { readonly kind: 'shuffle'; readonly parent: number; readonly shuffle: number }

/** One node of the lineage graph. Each operation creates one RDD, even where Spark uses several internally. */
export interface Rdd {
  /** The index in the lineage. Parents have smaller ids than their children. */
  readonly id: number
  /** The variable that the source assigns the RDD to. Null for an RDD in the middle of a chain of calls. */
  readonly name: string | null
  readonly operation: RddOperation
  /** The position of the call in the source, starting at 1. All iterations of a loop have the same position. */
  readonly line: number
  readonly column: number
  /** The number of earlier RDDs from the same position: 0 in the first iteration of a loop, 1 in the second. */
  readonly iteration: number
  readonly partitions: number
  /** 'hash' if each key is known to be in the partition that `HashPartitioner(partitions)` assigns to it. */
  readonly partitioner: 'hash' | 'custom' | null
  /** Identifies the function of a 'custom' partitioner, by the id of the first `partitionBy` RDD that used it. */
  readonly partitionFunction?: number
  readonly dependencies: readonly RddDependency[]
  /** Whether the program has called `cache()` on the RDD so far. */
  readonly isCached: boolean
  /** Only for `textFile`: the bytes of the input that each partition reads. */
  readonly splits?: readonly { readonly file: number; readonly offset: number; readonly length: number }[]
}

export interface RddAction {
  readonly operation: 'collect' | 'count' | 'reduce' | 'take'
  readonly rdd: number
  readonly line: number
  /** Only for `take`: the number of records. */
  readonly count?: number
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
   * Computes one partition. `inputs` has one list for each dependency: the records of the parent's partition (none if
   * a `union` does not need this parent), or the shuffle buckets for this partition, concatenated in map task order.
   */
  computePartition(rdd: number, partition: number, inputs: readonly SparkRecords[]): SparkRecords
  /**
   * The map side of a shuffle: divides one partition of the parent into one bucket for each partition of the child.
   * `reduceByKey` and `distinct` combine the records first.
   */
  writeShuffle(shuffle: number, records: SparkRecords): readonly SparkRecords[]
  /**
   * The partitions that the action's next job must compute, or none if the action is complete. Only `take` can need
   * several jobs. `taskResults` holds the results of the earlier jobs, by partition.
   */
  nextJobPartitions(taskResults: readonly SparkRecords[]): readonly number[]
  /** A task of the final stage sends this result to the driver: its records, `[count]`, or `[reduced value]`. */
  computeTaskResult(records: SparkRecords): SparkRecords
  /** The value that the action returns to the program. `taskResults` is in the order of the partitions. */
  mergeTaskResults(taskResults: readonly SparkRecords[]): SparkRecord
}
