import { nodeInSentence, type Role, say } from '../../../engine/kernel/role.ts'
import { fromSeconds } from '../../../engine/kernel/time.ts'
import type { SparkCommand, SparkHandlerContext, SparkMessage, SparkTimer } from '../messages.ts'
import { executorInSentence, formatSparkTask, THE_DRIVER } from '../phrases.ts'
import type { SparkProgram } from '../program/types.ts'
import type { SparkSettings } from '../settings.ts'
import type { SparkDriverState, SparkTask, TrackedExecutor } from '../state.ts'
import { failSparkProgram, handleExecutorLost, handleTaskCompletion } from './dagScheduler.ts'
import { continueSparkJob, resumeSparkProgram, stepSparkProgram } from './programRunner.ts'

const PROBE_INTERVAL_us = fromSeconds(10)

const createApplicationState = () => ({
  failure: null,
  rdds: Object.freeze([]),
  definedRdds: 0,
  results: Object.freeze([]),
  jobs: [],
  activeJob: null,
  taskResults: {},
  stages: [],
  queuedStages: [],
  tasks: {},
  mapOutputs: {},
  cacheLocations: {},
  blockHistory: {},
})

export function createSparkDriverState(program: SparkProgram, executors: readonly string[]): SparkDriverState {
  const track = (): TrackedExecutor => ({ incarnation: 0, isAlive: true, task: null, launches: 0, timeouts: 0 })
  return {
    role: 'driver',
    program,
    application: 0,
    status: 'idle',
    ...createApplicationState(),
    executors: Object.fromEntries(executors.map((name) => [name, track()])),
    isProbingLostExecutors: false,
  }
}

export const lostSparkExecutors = ({ executors }: SparkDriverState): string[] =>
  Object.keys(executors).filter((name) => !executors[name]?.isAlive)

/**
 * Spark's executors send heartbeats all the time. Here the driver asks only when a task is late, so that a run without
 * failures has no background messages.
 */
export function createSparkDriverRole(
  settings: SparkSettings,
): Role<SparkDriverState, SparkMessage, SparkTimer, SparkCommand> {
  function reschedule(state: SparkDriverState, ctx: SparkHandlerContext, finished?: SparkTask): void {
    continueSparkJob(state, finished, settings, ctx)
    if (state.status !== 'running' || state.isProbingLostExecutors || lostSparkExecutors(state).length === 0) return
    state.isProbingLostExecutors = true
    ctx.setTimer({ kind: 'probeLostExecutors' }, PROBE_INTERVAL_us, 'background')
  }

  function handleTaskTimeout(state: SparkDriverState, executor: string, ctx: SparkHandlerContext): void {
    const tracked = state.executors[executor] as TrackedExecutor
    const task = tracked.task as SparkTask
    if (++tracked.timeouts < settings.maxRequests) {
      ctx.send(executor, { kind: 'launchTask', task })
      ctx.replaceTimer({ kind: 'taskTimeout', executor }, settings.timeout_us)
      ctx.explain?.({
        says: say`${THE_DRIVER} has no result of ${formatSparkTask(task)} yet. A message may be lost, so it sends the task to executor ${nodeInSentence(executor)} again`,
      })
      return
    }
    ctx.explain?.({ says: say`${executorInSentence(executor)} does not reply, so the driver marks it lost` })
    handleExecutorLost(state, task, ctx)
    reschedule(state, ctx)
  }

  function handleRegistration(
    state: SparkDriverState,
    executor: string,
    incarnation: number,
    ctx: SparkHandlerContext,
  ): void {
    const tracked = state.executors[executor] as TrackedExecutor
    if (incarnation <= tracked.incarnation) return ignoreOutdatedMessage(ctx)
    ctx.explain?.({
      says: say`${executorInSentence(executor)} has restarted without its data, and can run tasks again`,
    })
    handleExecutorLost(state, { executor, incarnation: tracked.incarnation }, ctx)
    Object.assign(tracked, { incarnation, isAlive: true })
    reschedule(state, ctx)
  }

  return {
    onCommand(state, _submit, ctx) {
      if (state.status === 'running') return
      Object.assign(state, createApplicationState(), { application: state.application + 1, status: 'running' })
      ctx.explain?.({
        says:
          state.application === 1
            ? say`${THE_DRIVER} starts the program. The executors are idle until the program calls an action`
            : say`${THE_DRIVER} starts the program again. A new application cannot use the earlier cache or shuffle files`,
      })
      resumeSparkProgram(state, settings, ctx)
      reschedule(state, ctx)
    },
    onMessage(state, message, from, ctx) {
      const executor = from as string
      const tracked = state.executors[executor] as TrackedExecutor
      if (message.kind === 'registerExecutor') return handleRegistration(state, executor, message.incarnation, ctx)
      if (message.kind !== 'stillRunning' && message.kind !== 'taskFinished' && message.kind !== 'fetchFailed') return
      const { task } = message.kind === 'taskFinished' ? message.report : message
      if (tracked.task?.sequence !== task.sequence) return ignoreOutdatedMessage(ctx)
      if (message.kind === 'stillRunning') {
        tracked.timeouts = 0
        ctx.announce?.({
          routine: true,
          says: say`${executorInSentence(executor)} is alive, so the driver keeps waiting`,
        })
        return
      }
      handleTaskCompletion(state, message, ctx)
      reschedule(state, ctx, message.kind === 'taskFinished' ? task : undefined)
    },
    onTimer(state, timer, ctx) {
      if (timer.kind === 'taskTimeout') return handleTaskTimeout(state, timer.executor, ctx)
      if (timer.kind === 'runProgram') return stepSparkProgram(state, settings, ctx)
      const lost = state.status === 'running' ? lostSparkExecutors(state) : []
      for (const name of lost)
        ctx.send(name, { kind: 'restartExecutor', incarnation: (state.executors[name] as TrackedExecutor).incarnation })
      state.isProbingLostExecutors = lost.length > 0
      if (lost.length > 0) ctx.setTimer(timer, PROBE_INTERVAL_us, 'background')
      const action = lost.length > 0 ? 'asks each lost executor to restart' : 'needs no executor to restart'
      ctx.announce?.({ routine: true, says: say`${THE_DRIVER} ${action}` })
    },
    onCrash(state, ctx) {
      state.isProbingLostExecutors = false
      if (state.status !== 'running') return
      failSparkProgram(state, 'the driver crashed')
      ctx.explain?.({ says: say`${THE_DRIVER} crashes. Only the driver knows the lineage, so the program fails` })
    },
    onRecover(_state, ctx) {
      ctx.explain?.({ says: say`${THE_DRIVER} restarts. It can run the program again, but only from the beginning` })
    },
  }
}

function ignoreOutdatedMessage(ctx: SparkHandlerContext): void {
  ctx.announce?.({ routine: true, says: say`${THE_DRIVER} ignores a duplicated or outdated message` })
}
