import { millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { ascendingBy } from '../../../engine/text/collections.ts'
import type { SparkHandlerContext } from '../messages.ts'
import { choosePartitionsForNextJob, isInternalAction } from '../program/actions.ts'
import { runSparkProgram } from '../program/programSandbox.ts'
import { getLineageAndNextAction, memoizeSparkComputation, memoKeyOfSparkRecords } from '../program/resultCache.ts'
import type { Rdd, RddAction } from '../program/types.ts'
import { SPARK_SIMULATION_WORK_COSTS, subtractFromSparkWorkBudget } from '../program/workBudget.ts'
import { type SparkSettings, workBudgetForSparkHandler } from '../settings.ts'
import { addSparkWarnings, rddBlockId, type SparkDriverState, type SparkStage, type SparkTask } from '../state.ts'
import { findRunnableStages, runningSparkTasks, submitStages } from './dagScheduler.ts'
import { countStagesLeftToRun, createJobStages, stagesOfSparkJob } from './stages.ts'

/** Returns the program's first call of `unpersist()` that the driver has not run yet. */
const findNextUnpersistCall = ({ rdds, unpersistCounts }: SparkDriverState) =>
  rdds
    .flatMap((rdd) => (rdd.unpersistCalls ?? []).slice(unpersistCounts?.[rdd.id]).map((call) => ({ ...call, rdd })))
    .sort(ascendingBy('rddCount'))[0]

/** Forgets the cached partitions of an RDD, and tells their executors to drop them. It does not wait for a reply. */
function unpersistRdd(state: SparkDriverState, rdd: Rdd, line: number, ctx: SparkHandlerContext): void {
  const count = (state.unpersistCounts?.[rdd.id] ?? 0) + 1
  state.unpersistCounts = { ...state.unpersistCounts, [rdd.id]: count }
  const holders: string[] = []
  for (let partition = 0; partition < rdd.partitions; partition++) {
    const id = rddBlockId(rdd.id, partition)
    const holder = state.cacheLocations[id]
    if (holder !== undefined) holders.push(holder)
    if (holder !== undefined || state.blockHistory[id] === 'lost') state.blockHistory[id] = 'unpersisted'
    delete state.cacheLocations[id]
  }
  for (const executor of new Set(holders))
    ctx.send(executor, { kind: 'removeRdd', application: state.application, rdd: rdd.id, count })
  ctx.note?.({ kind: 'rddUnpersisted', rdd, line, cachedPartitions: holders.length })
}

/** The time between two steps of the program. It only keeps the steps apart on the timeline. */
const PROGRAM_STEP_us = millisecondsToMicroseconds(100)

const pausedProgramOf = ({ program, results }: SparkDriverState) => getLineageAndNextAction(program, results)

function nextJobPartitions(state: SparkDriverState): number[] {
  const action = pausedProgramOf(state).action as RddAction
  return choosePartitionsForNextJob(
    action,
    (state.rdds[action.rdd] as Rdd).partitions,
    Object.values(state.taskResults),
  )
}

/**
 * Runs the program up to its next action, which gives the lineage. Later steps then show the new RDDs one line at a
 * time.
 */
export function resumeSparkProgram(state: SparkDriverState, settings: SparkSettings, ctx: SparkHandlerContext): void {
  const { replayWork, action, warnings } = pausedProgramOf(state)
  addSparkWarnings(state, warnings)
  subtractFromSparkWorkBudget(workBudgetForSparkHandler(settings, ctx), replayWork, action?.line)
  scheduleNextStep(state, ctx)
}

function scheduleNextStep(state: SparkDriverState, ctx: SparkHandlerContext): void {
  const { rdds, action } = pausedProgramOf(state)
  state.rdds = Object.freeze(rdds)
  if (action !== null || state.definedRdds < rdds.length || findNextUnpersistCall(state))
    return ctx.replaceTimer({ kind: 'runProgram' }, PROGRAM_STEP_us)
  state.status = 'done'
  ctx.note?.({ kind: 'programEnded', actionCount: state.results.length })
}

/** Runs the next line of transformations or the next `unpersist()`, or else starts the next job. */
export function stepSparkProgram(state: SparkDriverState, settings: SparkSettings, ctx: SparkHandlerContext): void {
  const unpersist = findNextUnpersistCall(state)
  const pending = state.rdds.slice(state.definedRdds, unpersist?.rddCount)
  const [first] = pending
  if (first !== undefined) {
    // One step defines the RDDs of one line. After a loop's first iteration, all remaining iterations share a single
    // step.
    const end = pending.findIndex((rdd) =>
      first.iteration > 0 ? rdd.iteration === 0 : rdd.line !== first.line || rdd.iteration > 0,
    )
    const defined: readonly Rdd[] = end < 0 ? pending : pending.slice(0, end)
    state.definedRdds += defined.length
    ctx.note?.({ kind: 'rddsDefined', rdds: defined })
    return scheduleNextStep(state, ctx)
  }
  if (unpersist !== undefined) {
    unpersistRdd(state, unpersist.rdd, unpersist.line, ctx)
    return scheduleNextStep(state, ctx)
  }
  const partitions = nextJobPartitions(state)
  if (partitions.length === 0) return finishAction(state, settings, ctx)
  const job = createJobStages(state, pausedProgramOf(state).action as RddAction, partitions)
  const stageWork = SPARK_SIMULATION_WORK_COSTS.perStage * stagesOfSparkJob(state, job).length
  subtractFromSparkWorkBudget(workBudgetForSparkHandler(settings, ctx), stageWork, job.action.line)
  state.jobs.push(job)
  state.activeJob = job
  ctx.note?.({ kind: 'jobStarted', job, neededStages: countStagesLeftToRun(state, job) })
  submitStages(state, [job.finalStage], settings, ctx)
}

/**
 * Launches more tasks of the active job, or ends the job. `finished` is the task that has just succeeded. It is
 * undefined after a failure or an executor's registration, and the driver then looks for missing data from the final
 * stage backward.
 */
export function continueSparkJob(
  state: SparkDriverState,
  finished: SparkTask | undefined,
  settings: SparkSettings,
  ctx: SparkHandlerContext,
): void {
  const job = state.activeJob
  if (job === null) return
  if ((state.stages[job.finalStage] as SparkStage).status !== 'done') {
    const stageIds =
      finished === undefined ? [job.finalStage] : findRunnableStages(state, state.stages[finished.stage] as SparkStage)
    return submitStages(state, stageIds, settings, ctx)
  }
  if (runningSparkTasks(state).length > 0) return
  // The job is over, so mark the stages that never ran as skipped. This includes a waiting stage that became
  // unnecessary because another stage cached the RDD that it would have computed.
  for (const stage of stagesOfSparkJob(state, job)) stage.status = stage.attempts > 0 ? 'done' : 'skipped'
  state.activeJob = null
  const needsAnotherJob = nextJobPartitions(state).length > 0
  ctx.note?.({ kind: 'jobEnded', job, needsAnotherJob })
  if (needsAnotherJob) scheduleNextStep(state, ctx)
  else finishAction(state, settings, ctx)
}

function finishAction(state: SparkDriverState, settings: SparkSettings, ctx: SparkHandlerContext): void {
  const { program, results } = state
  const action = pausedProgramOf(state).action as RddAction
  const budget = workBudgetForSparkHandler(settings, ctx)
  // Integer keys are listed in ascending order, so the order in which the tasks finished does not matter.
  const taskResults = Object.values(state.taskResults)
  const key = ['merge', results.map(memoKeyOfSparkRecords), taskResults.map(memoKeyOfSparkRecords)]
  const { outputs, warnings } = memoizeSparkComputation(program, key, budget, () => {
    const paused = runSparkProgram(program, results, budget)
    return { outputs: [paused.mergeTaskResults(taskResults)] as const, warnings: paused.warnings }
  })
  addSparkWarnings(state, warnings)
  state.results = Object.freeze([...results, ...outputs])
  if (isInternalAction(action))
    state.internalResults = Object.freeze([...(state.internalResults ?? []), results.length])
  if (action.outputPath !== undefined) {
    const files = taskResults.map((lines, partition) => ({
      name: `${action.outputPath}/part-${String(partition).padStart(5, '0')}`,
      text: lines.map((line) => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`).join(''),
    }))
    state.savedFiles = Object.freeze([...(state.savedFiles ?? []), ...files])
  }
  state.taskResults = {}
  ctx.note?.({ kind: 'actionReturned', action, result: outputs[0] })
  resumeSparkProgram(state, settings, ctx)
}
