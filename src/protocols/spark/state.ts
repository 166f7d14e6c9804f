import type { World } from '../../engine/kernel/world.ts'
import { ascendingBy } from '../../engine/text/collections.ts'
import type { Rdd, RddAction, SparkProgram, SparkRecords, SparkWarning } from './program/types.ts'
import type { SparkProgramFailure } from './programFailure.ts'
import { findNotebookPosition } from './python/notebook.ts'
import { printedOutputOf } from './python/recording.ts'

export const SPARK_DRIVER_ADDRESS = 'driver'

/** Names one partition of an RDD, as Spark's block manager does. */
export const rddBlockId = (rdd: number, partition: number): string => `rdd_${rdd}_${partition}`
/** Names the shuffle file that one map task writes. The file has one block for each partition of the next RDD. */
export const shuffleFileId = (shuffle: number, partition: number): string => `shuffle_${shuffle}_${partition}`

/** An executor process. `incarnation` increases with every restart, and a restart loses the cache and all files. */
export interface ExecutorProcessId {
  readonly executor: string
  readonly incarnation: number
}

export interface SparkStage {
  /** Stages are numbered from 0 across all jobs, parents first. */
  readonly id: number
  readonly job: number
  /** The last RDD of the stage. */
  readonly rdd: number
  /** The shuffle that the stage writes. Null for the result stage of a job. */
  readonly shuffle: number | null
  readonly partitions: readonly number[]
  /** The stages that read this stage's shuffle files. */
  children: number[]
  /**
   * A `waiting` stage needs a parent stage to finish, or a free executor. A `skipped` stage is not needed unless data
   * is lost.
   */
  status: 'skipped' | 'waiting' | 'running' | 'done' | 'failed'
  /** How often the driver submitted the stage's missing tasks: 0 if it never ran, 2 or more if it ran again. */
  attempts: number
  /** The number of launched tasks, and the number of failed tasks, by partition. */
  launches: Record<number, number>
  failures: Record<number, number>
}

export interface SparkJob {
  readonly id: number
  readonly action: RddAction
  /** The job's stages have the ids from `firstStage` to `finalStage`. */
  readonly firstStage: number
  readonly finalStage: number
}

/** An RDD partition that a task computes. */
export interface PartitionToCompute {
  readonly rdd: number
  readonly partition: number
  readonly isCached: boolean
  /** Why an earlier task's work is repeated. Null if the partition is computed for the first time. */
  readonly recomputed: 'lost' | 'notCached' | null
}

/** Data that a task reads from an executor, which may be its own: a cached partition, or a block of a shuffle file. */
export interface TaskInput extends ExecutorProcessId {
  /** An `rddBlockId` or a `shuffleFileId`. */
  readonly id: string
  /** The RDD partition that is cached, or from which the shuffle file was written. */
  readonly rdd: number
  readonly partition: number
  /**
   * The index of the block within the shuffle file. It equals the number of the reading partition. Null for a cached
   * partition.
   */
  readonly block: number | null
}

/** One attempt to compute one partition of a stage. */
export interface SparkTask extends ExecutorProcessId {
  /** Stage, partition and attempt, such as `1.2.0`. */
  readonly id: string
  readonly application: number
  /** Numbers the tasks of one executor, so that the executor recognizes a duplicated or late message. */
  readonly sequence: number
  readonly stage: number
  readonly partition: number
  /** The number of earlier attempts at this partition of the stage. */
  readonly attempt: number
  /** `rdd` is the stage's last RDD. `shuffle` is the shuffle that the task writes, or null in a result stage. */
  readonly rdd: number
  readonly shuffle: number | null
  /**
   * The partitions that the task computes, parents before children. Empty if the stage's last RDD is already cached.
   */
  readonly computes: readonly PartitionToCompute[]
  readonly inputs: readonly TaskInput[]
  /** The results of the program's earlier actions, which the task's functions may use. */
  readonly results: SparkRecords
}

/** Returns the first cached partition that a task reads, if any. */
export const findCachedInputOfTask = ({ inputs }: Pick<SparkTask, 'inputs'>): TaskInput | undefined =>
  inputs.find(({ block }) => block === null)

/** The size and the first records of a partition or block. */
export interface SparkRecordsSummary {
  readonly count: number
  readonly bytes: number
  readonly sample: SparkRecords
}

export interface TaskReport {
  readonly task: SparkTask
  /** One entry for each entry of `task.computes`. */
  readonly computed: readonly SparkRecordsSummary[]
  /** One entry for each block of the shuffle file that the task wrote. Empty in a result stage. */
  readonly written: readonly SparkRecordsSummary[]
  /** Bytes from the input file, and bytes from local or remote shuffle files. */
  readonly bytesRead: number
  readonly bytesShuffled: number
  /** The value for the driver. Null in a shuffle map stage. */
  readonly result: SparkRecords | null
  /** Probable mistakes that the task found in the user's functions. Omitted if there are none. */
  readonly warnings?: readonly SparkWarning[]
}

export interface SparkTaskWithStatus {
  readonly task: SparkTask
  /** `lost`: the driver lost the task's executor. `killed`: the program failed while the task ran. */
  readonly status: 'running' | 'done' | 'fetchFailed' | 'lost' | 'killed'
}

/** The driver's knowledge of an executor. An executor runs one task at a time. */
export interface ExecutorAsKnownToDriver {
  incarnation: number
  isAlive: boolean
  task: SparkTask | null
  launches: number
  /** The number of consecutive timeouts without a reply. */
  timeouts: number
}

export interface SparkDriverState {
  readonly role: 'driver'
  readonly program: SparkProgram
  /** Counts the submissions. Each one is a new application, which starts with no stages, cache or shuffle files. */
  application: number
  status: 'idle' | 'running' | 'done' | 'failed'
  failure: SparkProgramFailure | null
  /** The lineage up to the next action. So far, the program has created only the first `definedRdds` of these RDDs. */
  rdds: readonly Rdd[]
  definedRdds: number
  /** The values of the finished actions, including those in `internalResults`. */
  results: SparkRecords
  /** The indexes of the results that only prepare a sort. Omitted if there are none, like the next two fields. */
  internalResults?: readonly number[]
  /** The files that `saveAsTextFile` has written. */
  savedFiles?: readonly { readonly name: string; readonly text: string }[]
  /** How many calls of `unpersist()` the driver has run, by RDD id. */
  unpersistCounts?: Record<number, number>
  /** The warnings of all submissions. Omitted if there are none. */
  warnings?: readonly SparkWarning[]
  jobs: SparkJob[]
  /** The job that is running. */
  activeJob: SparkJob | null
  /** The task results of the current action, by partition. */
  taskResults: Record<number, SparkRecords>
  /** The stages of all jobs, indexed by stage id. */
  stages: SparkStage[]
  /** The ids of the stages whose input is complete, but which still have tasks that wait for a free executor. */
  queuedStages: number[]
  /** Every task of this application, by id, in launch order. The scheduler never reads it. */
  tasks: Record<string, SparkTaskWithStatus>
  executors: Record<string, ExecutorAsKnownToDriver>
  /** The map output tracker: the executor of each shuffle file, by `shuffleFileId`. */
  mapOutputs: Record<string, string>
  /** The executor of each cached partition, by `rddBlockId`. */
  cacheLocations: Record<string, string>
  /**
   * Every partition and shuffle file that was ever computed. An entry is `lost` from the loss of its executor until it
   * is computed again. `unpersisted` lasts equally long.
   */
  blockHistory: Record<string, 'computed' | 'lost' | 'unpersisted'>
  isProbingLostExecutors: boolean
}

export interface RunningSparkTask {
  readonly task: SparkTask
  phase: 'fetching' | 'computing'
  /** The records of each entry of `task.inputs`. Null until they arrive. */
  fetched: (SparkRecords | null)[]
  timeouts: number
}

export interface SparkExecutorState {
  readonly role: 'executor'
  incarnation: number
  /** The application to which the cache, the files and the history belong. */
  application: number
  /** The sequence number of the last task that this executor accepted. A task with a lower number is outdated. */
  sequence: number
  running: RunningSparkTask | null
  /** The cached partitions, keyed by `rddBlockId`. */
  cache: Record<string, SparkRecords>
  /** How many calls of `unpersist()` the executor has applied to its cache, by RDD id. Omitted if there are none. */
  unpersistCounts?: Record<number, number>
  /** The blocks of each shuffle file, keyed by `shuffleFileId`. */
  shuffleFiles: Record<string, readonly SparkRecords[]>
  /** The outcome of the latest task, which is sent again if the driver did not receive it. */
  outcome: TaskOutcome | null
  /** The finished tasks, by id. A crash does not erase them, because only the views and the run's result read them. */
  history: Record<string, TaskReport>
}

export type TaskOutcome =
  | { readonly kind: 'taskFinished'; readonly report: TaskReport }
  | { readonly kind: 'fetchFailed'; readonly task: SparkTask; readonly source: ExecutorProcessId }

export type SparkNodeState = SparkDriverState | SparkExecutorState

export const sparkDriverOf = (world: World<SparkNodeState>): SparkDriverState =>
  world.state(SPARK_DRIVER_ADDRESS) as SparkDriverState

export const sparkExecutorOf = (world: World<SparkNodeState>, name: string): SparkExecutorState =>
  world.state(name) as SparkExecutorState

/** Returns the results that the program has received from its actions. */
export const returnedSparkResults = ({ results, internalResults }: SparkDriverState): SparkRecords =>
  internalResults === undefined ? results : results.filter((_, i) => !internalResults.includes(i))

/** Returns the text that a Python program has printed so far. */
export const printedSparkOutput = ({ program: { recording }, status, results }: SparkDriverState): string =>
  recording === undefined || status === 'idle' ? '' : printedOutputOf(recording, results.length)

const MAX_WARNINGS = 20

/** Adds the warnings that are new. They are sorted by line, so that the order of the tasks does not matter. */
export function addSparkWarnings(driver: SparkDriverState, found: readonly SparkWarning[] = []): void {
  for (const warning of found) {
    const { warnings = [] } = driver
    const isKnown = warnings.some(({ code, line }) => code === warning.code && line === warning.line)
    if (!isKnown && warnings.length < MAX_WARNINGS)
      driver.warnings = Object.freeze([...warnings, warning].sort(ascendingBy('line')))
  }
}

export function formatSparkWarning({ line, text }: SparkWarning, program: string): string {
  const position = findNotebookPosition(program, line)
  return `${position ? `Cell ${position.cell}, line ${position.line}` : `Line ${line}`}: ${text}`
}

/** Returns the report of a task that its executor has finished, even if the driver does not know that yet. */
export function findTaskReport(world: World<SparkNodeState>, task: SparkTask): TaskReport | undefined {
  const { application, history } = sparkExecutorOf(world, task.executor)
  return application === task.application ? history[task.id] : undefined
}
