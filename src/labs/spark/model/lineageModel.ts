import { range, rollup } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkFact } from '../../../protocols/spark/facts.ts'
import {
  type PartitionAndShuffleFileStatuses,
  partitionAndShuffleFileStatusesOf,
  type RddPartitionStatus,
} from '../../../protocols/spark/partitionStatus.ts'
import { returnsRecords } from '../../../protocols/spark/program/actions.ts'
import type { Rdd, RddAction } from '../../../protocols/spark/program/types.ts'
import {
  findTaskReport,
  printedSparkOutput,
  rddBlockId,
  SPARK_DRIVER_ADDRESS,
  type SparkDriverState,
  type SparkNodeState,
  type SparkStage,
  type SparkTask,
  sparkDriverOf,
  sparkExecutorOf,
} from '../../../protocols/spark/state.ts'
import { formatRddActionResult, formatRecordForFigure, formatShuffleBlock } from './recordText.ts'
import { assignRddsToStages } from './stageHeaders.ts'

/** The facts about a whole run that decide the order and width of the columns, so that stepping does not move them. */
export interface LineageOfWholeRun {
  readonly rdds: readonly Rdd[]
  /** The RDDs on which the program calls an action. */
  readonly actionRdds: ReadonlySet<number>
  readonly jobCount: number
  /** The final status of each partition. It gives the lines of an input file before a task reads them. */
  readonly partitions: PartitionAndShuffleFileStatuses['partitions']
  /** The first records of each RDD as text, by RDD id. */
  readonly recordTexts: readonly (readonly string[])[]
  /** The blocks of each shuffle file as text, by the id of the RDD that writes the files. */
  readonly shuffleBlockTexts: ReadonlyMap<number, readonly (readonly string[])[]>
}

export interface LineageModel extends PartitionAndShuffleFileStatuses {
  readonly driver: SparkDriverState
  /** The stage whose header appears above each RDD, by RDD id. */
  readonly stageOfRdd: ReadonlyMap<number, SparkStage>
  /** The cached partitions that a running task reads, by `rddBlockId`. */
  readonly cacheReads: ReadonlySet<string>
  /** The tasks that the last step launched, ran or finished, by the `rddBlockId` of each partition that they touch. */
  readonly tasksOfStep: ReadonlyMap<string, SparkTask>
  /** The tasks that are done, even if their executor's report has not reached the driver yet. */
  readonly doneTasks: readonly SparkTask[]
  /** Whether the last step happened on an executor, and so concerns only that executor's task. */
  readonly isAboutOneTask: boolean
  /** The RDD that the program has just defined. Undefined once an action has started a job. */
  readonly newestRdd: number | undefined
  /** The partition that the figure keeps in view. */
  readonly focus: { readonly rdd: number; readonly partition: number }
  /** The finished actions, such as `counts.collect()`, with their values. */
  readonly results: readonly { readonly call: string; readonly value: string }[]
  readonly printedLines: readonly string[]
}

/** Collects the facts that decide the order and width of the columns. `world` is the run's last recorded state. */
export function buildLineageOfWholeRun(world: World<SparkNodeState>): LineageOfWholeRun {
  const { rdds, jobs } = sparkDriverOf(world)
  const data = partitionAndShuffleFileStatusesOf(world, true)
  const recordTexts = rdds.map((rdd) =>
    listPartitionStatuses(data, rdd).flatMap((status) => status?.records?.sample.map(formatRecordForFigure) ?? []),
  )
  const shuffleBlockTexts = rollup(
    data.shuffleFiles.values(),
    (files) => files.map(({ blocks }) => blocks.map(formatShuffleBlock).filter(Boolean)),
    ({ task }) => task.rdd,
  )
  return {
    rdds,
    actionRdds: new Set(jobs.map(({ action }) => action.rdd)),
    jobCount: jobs.length,
    partitions: data.partitions,
    recordTexts,
    shuffleBlockTexts,
  }
}

function findTasksOfStep(driver: SparkDriverState, facts: readonly SparkFact[]): LineageModel['tasksOfStep'] {
  // The end of a job is about its whole result, not about the task that happened to report last.
  const last = driver.activeJob ? undefined : facts.find((fact) => fact.kind === 'taskSucceeded')?.task
  const resultTasks =
    last &&
    Object.values(driver.tasks).flatMap(({ task, status }) =>
      status === 'done' && task.stage === last.stage ? task : [],
    )
  // If the driver launches new tasks, they matter more than the task that has just finished.
  const tasks =
    facts.find((fact) => fact.kind === 'tasksLaunched')?.tasks ??
    resultTasks ??
    facts.flatMap((fact) => ('report' in fact ? fact.report.task : 'task' in fact ? fact.task : []))
  return new Map(
    tasks.flatMap((task) =>
      [...task.computes, ...task.inputs.filter(({ block }) => block === null)].map(
        ({ rdd, partition }) => [rddBlockId(rdd, partition), task] as const,
      ),
    ),
  )
}

export function buildLineageModel(world: Frame<SparkNodeState>): LineageModel {
  const driver = sparkDriverOf(world)
  const facts = (world.last?.facts ?? []) as readonly SparkFact[]
  const inputs = Object.keys(driver.executors).flatMap(
    (name) => sparkExecutorOf(world, name).running?.task.inputs ?? [],
  )
  const tasksOfStep = findTasksOfStep(driver, facts)
  return {
    ...partitionAndShuffleFileStatusesOf(world, true),
    driver,
    stageOfRdd: assignRddsToStages(driver),
    cacheReads: new Set(idsOfItems(inputs.filter(({ block }) => block === null))),
    tasksOfStep,
    doneTasks: Object.values(driver.tasks).flatMap(({ task, status }) =>
      status === 'done' || (status === 'running' && findTaskReport(world, task)) ? task : [],
    ),
    isAboutOneTask: tasksOfStep.size > 0 && world.last?.node !== SPARK_DRIVER_ADDRESS,
    newestRdd: driver.jobs.length === 0 ? driver.definedRdds - 1 : undefined,
    focus: findFocus(driver, facts),
    results: listResults(driver),
    printedLines: printedSparkOutput(driver).split('\n').filter(Boolean),
  }
}

/** Returns the actions that have launched a task, by their index in the driver's results. */
export function findRddActionsWithLaunchedTasks({
  tasks,
  stages,
  jobs,
}: SparkDriverState): Map<number, RddAction | undefined> {
  // A task carries one result for each earlier action, so `task.results.length` is the index of the task's own action.
  return new Map(
    Object.values(tasks).map(({ task }) => [task.results.length, jobs[stages[task.stage]?.job ?? -1]?.action]),
  )
}

function listResults(driver: SparkDriverState): LineageModel['results'] {
  const { results, rdds } = driver
  const actions = findRddActionsWithLaunchedTasks(driver)
  return results.flatMap((value, index) => {
    if (driver.internalResults?.includes(index)) return []
    const action = actions.get(index)
    // An action such as `take(0)` needs no task.
    if (action === undefined) return { call: `action ${index + 1}`, value: formatRddActionResult(value, true) }
    const { operation, rdd, count = '', outputPath, returnsNothing } = action
    const call = [rdds[rdd]?.name, `${operation}(${operation === 'first' ? '' : count})`].filter(Boolean).join('.')
    if (outputPath !== undefined)
      return { call, value: `${formatCount(rdds[rdd]?.partitions ?? 0, 'file')} in the folder ${outputPath}` }
    return { call, value: returnsNothing ? 'no value' : formatRddActionResult(value, returnsRecords(action)) }
  })
}

/**
 * Chooses the partition to keep in view. During a job, it is the partition of the latest task, or of the task that has
 * just ended a stage. Otherwise, it is a partition of the newest RDD, or of the RDD on which the last action was called.
 */
function findFocus(
  { activeJob, jobs, tasks, definedRdds, status }: SparkDriverState,
  facts: readonly SparkFact[],
): LineageModel['focus'] {
  const finished = facts.find((fact) => fact.kind === 'taskSucceeded')
  const task = (finished?.missingTasks === 0 ? finished : Object.values(tasks).at(-1))?.task
  if (activeJob && task && task.stage >= activeJob.firstStage)
    return task.computes.find(({ isCached, recomputed }) => isCached && recomputed === 'lost') ?? task
  const job = activeJob ?? (status === 'running' ? undefined : jobs.at(-1))
  return { rdd: job?.action.rdd ?? Math.max(0, definedRdds - 1), partition: 0 }
}

/** Returns the status of each partition of an RDD. It is undefined for a partition that no task has started. */
export function listPartitionStatuses(
  data: Pick<PartitionAndShuffleFileStatuses, 'partitions'>,
  rdd: Rdd,
): (RddPartitionStatus | undefined)[] {
  return range(rdd.partitions).map((partition) => data.partitions.get(rddBlockId(rdd.id, partition)))
}

/** Whether the last step is about a single task that does not compute this partition. */
export function isPartitionOutsideStep(
  { tasksOfStep, isAboutOneTask }: LineageModel,
  rdd: number,
  partition: number,
): boolean {
  return isAboutOneTask && !tasksOfStep.has(rddBlockId(rdd, partition))
}

/** Whether a task of this step takes the partition from the cache, and so uses none of its dependencies. */
export function isReadFromCacheInStep({ tasksOfStep }: LineageModel, rdd: number, partition: number): boolean {
  const task = tasksOfStep.get(rddBlockId(rdd, partition))
  return task !== undefined && !task.computes.some((one) => one.rdd === rdd && one.partition === partition)
}

export function isPartitionRecomputed(partition: RddPartitionStatus | undefined): boolean {
  return (
    partition !== undefined &&
    partition.status !== 'lost' &&
    partition.status !== 'unpersisted' &&
    partition.recomputed !== null
  )
}

/** Returns a partition's status and executor, such as "recomputed on E1". */
export function describePartitionLocation(partition: RddPartitionStatus): string {
  const { status, task } = partition
  if (status === 'lost') return `lost on ${task.executor}`
  if (status === 'unpersisted') return `dropped from ${task.executor}’s cache`
  if (status === 'cached' && partition.lostOn !== null) return `recomputed and cached again on ${task.executor}`
  if (isPartitionRecomputed(partition))
    return `${status === 'computing' ? 'recomputing' : 'recomputed'} on ${task.executor}`
  return `${status === 'cached' ? 'cached ' : ''}on ${task.executor}`
}
