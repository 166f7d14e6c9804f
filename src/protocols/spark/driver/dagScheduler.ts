// The names of the functions follow DAGScheduler.scala in Spark.

import { compareNumbers } from '../../../engine/text/collections.ts'
import type { SparkHandlerContext } from '../messages.ts'
import type { SparkProgramFailure } from '../programFailure.ts'
import { type SparkSettings, sparkTaskDuration } from '../settings.ts'
import {
  addSparkWarnings,
  type ExecutorAsKnownToDriver,
  type ExecutorProcessId,
  findCachedInputOfTask,
  rddBlockId,
  type SparkDriverState,
  type SparkStage,
  type SparkTask,
  type SparkTaskWithStatus,
  shuffleFileId,
  type TaskOutcome,
} from '../state.ts'
import { findMissingPartitions, getMissingParentStages, stagesOfSparkJob } from './stages.ts'
import { blocksCachedByTask, planSparkTask, type SparkTaskPlan } from './taskPlan.ts'

/** Spark's default for both `spark.task.maxFailures` and `spark.stage.maxConsecutiveAttempts`. */
const MAX_TASK_FAILURES = 4

export const runningSparkTasks = ({ executors }: SparkDriverState): SparkTask[] =>
  Object.values(executors).flatMap(({ task }) => task ?? [])

/** Launches every task that can start now, in the given stages or in the parents that they wait for. */
export function submitStages(
  state: SparkDriverState,
  stageIds: readonly number[],
  settings: SparkSettings,
  ctx: SparkHandlerContext,
): void {
  const visited = new Set<number>()
  const launched: SparkTask[] = []

  function submitStage(stage: SparkStage): void {
    if (visited.has(stage.id)) return
    visited.add(stage.id)
    const running = runningSparkTasks(state).filter((task) => task.stage === stage.id)
    const partitions = findMissingPartitions(state, stage).filter((p) => !running.some((task) => task.partition === p))
    if (partitions.length === 0) return
    const missing = getMissingParentStages(state, stage)
    if (missing.length > 0 || stage.status !== 'running') stage.status = 'waiting'
    for (const parent of missing) submitStage(parent)
    if (missing.length > 0) return
    const launchedBefore = launched.length
    submitMissingTasks(stage, partitions)
    if (launched.length - launchedBefore < partitions.length) state.queuedStages.push(stage.id)
  }

  /**
   * Launches a task for each partition that has a free executor. A task that reads a cached partition must run on the
   * executor that cached it, and any other task can run anywhere.
   */
  function submitMissingTasks(stage: SparkStage, partitions: readonly number[]): void {
    const names = Object.keys(state.executors)
    const isFree = (name: string) => state.executors[name]?.isAlive === true && state.executors[name].task === null
    // The task for partition p prefers executor p. The figure has one row per partition, so a row then usually shows
    // one executor.
    const isInOwnRow = (partition: number) => isFree(names[partition % names.length] as string)
    for (const partition of partitions.toSorted((a, b) => Number(isInOwnRow(b)) - Number(isInOwnRow(a)))) {
      if (!names.some(isFree)) return
      const plan = planSparkTask(state, stage, partition)
      const beingCached = runningSparkTasks(state).flatMap(blocksCachedByTask)
      if (blocksCachedByTask(plan).some((id) => beingCached.includes(id))) continue
      const cacheLocation = findCachedInputOfTask(plan)?.executor
      const candidates =
        cacheLocation === undefined ? [names[partition % names.length] as string, ...names] : [cacheLocation]
      const executor = candidates.find(isFree)
      if (executor !== undefined) launchTask(stage, partition, plan, executor)
    }
  }

  function launchTask(stage: SparkStage, partition: number, plan: SparkTaskPlan, executor: string): void {
    if (stage.status !== 'running') stage.attempts++
    stage.status = 'running'
    const tracked = state.executors[executor] as ExecutorAsKnownToDriver
    const attempt = stage.launches[partition] ?? 0
    stage.launches[partition] = attempt + 1
    const task: SparkTask = Object.freeze({
      id: `${stage.id}.${partition}.${attempt}`,
      application: state.application,
      executor,
      incarnation: tracked.incarnation,
      sequence: ++tracked.launches,
      stage: stage.id,
      partition,
      attempt,
      rdd: stage.rdd,
      shuffle: stage.shuffle,
      ...plan,
      results: state.results,
    })
    tracked.task = task
    state.tasks[task.id] = Object.freeze({ task, status: 'running' })
    launched.push(task)
    ctx.send(executor, { kind: 'launchTask', task })
    ctx.replaceTimer({ kind: 'taskTimeout', executor }, sparkTaskDuration(task) + settings.timeout_us)
  }

  state.queuedStages = []
  for (const id of stageIds) submitStage(state.stages[id] as SparkStage)
  if (launched.length > 0) ctx.note?.({ kind: 'tasksLaunched', tasks: launched, lineage: state.rdds })
}

/** Returns the stages that may launch a task after a task of `stage` has succeeded. */
export function findRunnableStages({ stages, queuedStages }: SparkDriverState, stage: SparkStage): number[] {
  const waitingChildren = stage.status === 'done' ? stage.children.filter((id) => stages[id]?.status === 'waiting') : []
  return [...queuedStages, ...waitingChildren].sort(compareNumbers)
}

export function handleTaskCompletion(state: SparkDriverState, outcome: TaskOutcome, ctx: SparkHandlerContext): void {
  if (outcome.kind === 'fetchFailed') {
    const { task, source } = outcome
    ctx.note?.({ kind: 'fetchFailureReported', task, source: source.executor })
    handleExecutorLost(state, source, ctx)
    if (state.status === 'running') handleTaskFailure(state, task, 'fetchFailed', ctx)
    return
  }
  const { task, result, warnings } = outcome.report
  addSparkWarnings(state, warnings)
  endTask(state, task, 'done', ctx)
  for (const { rdd, partition } of task.computes) state.blockHistory[rddBlockId(rdd, partition)] = 'computed'
  for (const id of blocksCachedByTask(task)) state.cacheLocations[id] = task.executor
  if (result !== null) state.taskResults[task.partition] = result
  if (task.shuffle !== null) {
    const file = shuffleFileId(task.shuffle, task.partition)
    state.mapOutputs[file] = task.executor
    state.blockHistory[file] = 'computed'
  }
  const stage = state.stages[task.stage] as SparkStage
  const missingTasks = findMissingPartitions(state, stage).length
  if (missingTasks === 0) stage.status = 'done'
  ctx.note?.({ kind: 'taskSucceeded', task, missingTasks, stageAttempts: stage.attempts })
}

/** Forgets the executor's cached partitions and shuffle files. `submitStage` then finds that they are missing. */
export function handleExecutorLost(
  state: SparkDriverState,
  { executor, incarnation }: ExecutorProcessId,
  ctx: SparkHandlerContext,
): void {
  const tracked = state.executors[executor] as ExecutorAsKnownToDriver
  if (!tracked.isAlive || tracked.incarnation !== incarnation) return
  tracked.isAlive = false
  const unregister = (locations: Record<string, string>): number => {
    const lost = Object.keys(locations).filter((id) => locations[id] === executor)
    for (const id of lost) {
      delete locations[id]
      state.blockHistory[id] = 'lost'
    }
    return lost.length
  }
  const cachedPartitions = unregister(state.cacheLocations)
  const shuffleFiles = unregister(state.mapOutputs)
  ctx.note?.({ kind: 'executorLost', executor, cachedPartitions, shuffleFiles })
  if (tracked.task !== null) handleTaskFailure(state, tracked.task, 'lost', ctx)
}

function handleTaskFailure(
  state: SparkDriverState,
  task: SparkTask,
  status: SparkTaskWithStatus['status'],
  ctx: SparkHandlerContext,
): void {
  endTask(state, task, status, ctx)
  const { failures } = state.stages[task.stage] as SparkStage
  failures[task.partition] = (failures[task.partition] ?? 0) + 1
  if (failures[task.partition] !== MAX_TASK_FAILURES) return
  failSparkProgram(
    state,
    { kind: 'taskFailed', partition: task.partition, stage: task.stage, times: MAX_TASK_FAILURES },
    ctx,
  )
  ctx.note?.({ kind: 'jobAborted', task, failures: MAX_TASK_FAILURES })
}

/**
 * Ends the program with a failure, and kills its running tasks. After a driver crash, omit `ctx`: there are no timers
 * to cancel.
 */
export function failSparkProgram(
  state: SparkDriverState,
  reason: SparkProgramFailure,
  ctx?: SparkHandlerContext,
): void {
  for (const task of runningSparkTasks(state)) endTask(state, task, 'killed', ctx)
  for (const stage of state.activeJob === null ? [] : stagesOfSparkJob(state, state.activeJob))
    if (stage.status === 'running' || stage.status === 'waiting') stage.status = 'failed'
  Object.assign(state, { status: 'failed', failure: reason, activeJob: null })
}

function endTask(
  state: SparkDriverState,
  task: SparkTask,
  status: SparkTaskWithStatus['status'],
  ctx?: SparkHandlerContext,
): void {
  Object.assign(state.executors[task.executor] as ExecutorAsKnownToDriver, { task: null, timeouts: 0 })
  state.tasks[task.id] = Object.freeze({ task, status })
  ctx?.replaceTimer({ kind: 'taskTimeout', executor: task.executor }, undefined)
}
