import { type Address, errorInSentence, nodeInSentence, type Role, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkCommand, SparkHandlerContext, SparkMessage, SparkTimer } from '../messages.ts'
import { executorInSentence, formatSparkTask } from '../phrases.ts'
import type { SparkProgram, SparkRecords } from '../program/types.ts'
import { type SparkSettings, sparkRunBudgetOf, sparkTaskDuration } from '../settings.ts'
import {
  type RunningSparkTask,
  SPARK_DRIVER,
  type SparkExecutorState,
  type SparkTask,
  type TaskInput,
  type TaskOutcome,
} from '../state.ts'
import { computeSparkTask } from './computeTask.ts'
import { describeExecutorData, explainTaskReport, explainTaskStart } from './narration.ts'

const createEmptyMemory = () => ({
  running: null,
  outcome: null,
  cache: {},
  shuffleFiles: {},
})

export function createSparkExecutorState(): SparkExecutorState {
  return { role: 'executor', incarnation: 0, application: 0, sequence: 0, ...createEmptyMemory(), history: {} }
}

export function createSparkExecutorRole(
  program: SparkProgram,
  settings: SparkSettings,
): Role<SparkExecutorState, SparkMessage, SparkTimer, SparkCommand> {
  function handleLaunch(state: SparkExecutorState, task: SparkTask, ctx: SparkHandlerContext): void {
    const self = executorInSentence(ctx.self)
    if (task.incarnation !== state.incarnation) {
      ctx.explain?.({ says: say`${self} refuses a task that was planned before its restart, and registers again` })
      return register(state, ctx)
    }
    if (task.sequence < state.sequence) return ignoreOutdatedMessage(ctx)
    if (task.sequence === state.sequence) {
      ctx.send(SPARK_DRIVER, state.outcome ?? { kind: 'stillRunning', task })
      const reply = state.outcome === null ? 'that the task is still running' : 'with the same outcome again'
      return ctx.announce?.({
        routine: true,
        says: say`${self} already has ${formatSparkTask(task)}, so it replies ${reply}`,
      })
    }
    if (task.application !== state.application)
      Object.assign(state, createEmptyMemory(), { application: task.application, history: {} })
    cancelTimers(ctx)
    const fetched = task.inputs.map((input) => (input.executor === ctx.self ? (readBlock(state, input) ?? null) : null))
    const running: RunningSparkTask = { task, phase: 'fetching', fetched, timeouts: 0 }
    Object.assign(state, { sequence: task.sequence, running, outcome: null })
    if (ctx.explain) explainTaskStart(task, program, ctx)
    fetchOrCompute(running, ctx)
  }

  function fetchOrCompute(running: RunningSparkTask, ctx: SparkHandlerContext): void {
    const { task } = running
    const sources = new Set(missingInputs(running).map(({ executor }) => executor))
    for (const source of sources) ctx.send(source, { kind: 'fetchBlocks', task })
    ctx.replaceTimer({ kind: 'fetchTimeout' }, sources.size > 0 ? settings.timeout_us : undefined)
    if (sources.size > 0) return
    running.phase = 'computing'
    ctx.replaceTimer({ kind: 'taskComputed' }, sparkTaskDuration(task))
  }

  function handleBlocks(
    state: SparkExecutorState,
    task: SparkTask,
    blocks: readonly SparkRecords[] | null,
    from: Address,
    ctx: SparkHandlerContext,
  ): void {
    const { running } = state
    if (running?.task.sequence !== task.sequence) return ignoreOutdatedMessage(ctx)
    const source = missingInputs(running).find(({ executor }) => executor === from)
    if (source === undefined) return ignoreOutdatedMessage(ctx)
    if (blocks === null) return reportFetchFailure(state, task, source, 'has lost the data', ctx)
    let next = 0
    running.fetched = task.inputs.map(
      ({ executor }, i) => (executor === from ? blocks[next++] : running.fetched[i]) ?? null,
    )
    const isComplete = missingInputs(running).length === 0
    if (isComplete) fetchOrCompute(running, ctx)
    ctx.explain?.({
      says: say`${executorInSentence(ctx.self)} receives ${formatCount(blocks.flat().length, 'record')} from executor ${nodeInSentence(from)}. ${isComplete ? 'The task has all its input now, so it starts to compute' : 'The task waits for the rest of its input'}`,
    })
  }

  return {
    onCommand() {},
    onMessage(state, message, from, ctx) {
      if (message.kind === 'launchTask') handleLaunch(state, message.task, ctx)
      else if (message.kind === 'fetchBlocks') serveBlocks(state, message.task, ctx)
      else if (message.kind === 'blocks') handleBlocks(state, message.task, message.blocks, from, ctx)
      else if (message.kind === 'restartExecutor') handleRestartRequest(state, message.incarnation, ctx)
    },
    onTimer(state, timer, ctx) {
      const running = state.running as RunningSparkTask
      if (timer.kind === 'taskComputed') {
        const report = computeSparkTask(state, running, program, sparkRunBudgetOf(settings, ctx))
        state.history[report.task.id] = report
        if (ctx.announce) explainTaskReport(report, program, ctx)
        return reportOutcome(state, { kind: 'taskFinished', report }, ctx)
      }
      const source = missingInputs(running)[0] as TaskInput
      if (++running.timeouts >= settings.maxRequests)
        return reportFetchFailure(state, running.task, source, 'does not reply', ctx)
      fetchOrCompute(running, ctx)
      ctx.explain?.({
        says: say`${executorInSentence(ctx.self)} has no reply from executor ${nodeInSentence(source.executor)}, so it sends its fetch request again`,
      })
    },
    onCrash(state, ctx) {
      ctx.explain?.({ says: say`${executorInSentence(ctx.self)} crashes${describeExecutorData(state)}` })
      restart(state)
    },
    onRecover(state, ctx) {
      register(state, ctx)
      ctx.explain?.({
        says: say`${executorInSentence(ctx.self)} restarts with no cache and no shuffle files, and registers with the driver`,
      })
    },
  }
}

const missingInputs = ({ task, fetched }: RunningSparkTask): TaskInput[] =>
  task.inputs.filter((_, i) => fetched[i] === null)

function readBlock(state: SparkExecutorState, { id, block, incarnation }: TaskInput): SparkRecords | undefined {
  if (incarnation !== state.incarnation) return undefined
  return block === null ? state.cache[id] : state.shuffleFiles[id]?.[block]
}

function serveBlocks(state: SparkExecutorState, task: SparkTask, ctx: SparkHandlerContext): void {
  const inputs = task.inputs.filter(({ executor }) => executor === ctx.self)
  const found = inputs.map((input) => readBlock(state, input))
  const blocks = found.every((records) => records !== undefined) ? found : null
  ctx.send(task.executor, { kind: 'blocks', task, blocks })
  if (!ctx.explain) return
  const [self, reader] = [executorInSentence(ctx.self), nodeInSentence(task.executor)]
  const { block } = inputs[0] as TaskInput
  const origin = block === null ? 'its cache' : `the shuffle block for partition ${block}`
  ctx.explain({
    says:
      blocks === null
        ? say`${self} has restarted, so it no longer has the data that executor ${reader} requests`
        : blocks.flat().length === 0
          ? say`${self} has no records for the task of executor ${reader}, so it sends an empty block`
          : say`${self} sends ${formatCount(blocks.flat().length, 'record')} to executor ${reader}, from ${origin}`,
  })
}

/** The driver has already given the tasks of a lost executor to others, so the executor must start empty. */
function handleRestartRequest(state: SparkExecutorState, incarnation: number, ctx: SparkHandlerContext): void {
  ctx.explain?.({
    says: say`${executorInSentence(ctx.self)} learns that the driver marked it lost, so it registers as a new, empty executor`,
  })
  if (incarnation === state.incarnation) {
    restart(state)
    cancelTimers(ctx)
  }
  register(state, ctx)
}

function restart(state: SparkExecutorState): void {
  Object.assign(state, createEmptyMemory(), { incarnation: state.incarnation + 1 })
}

function register({ incarnation }: SparkExecutorState, ctx: SparkHandlerContext): void {
  ctx.send(SPARK_DRIVER, { kind: 'registerExecutor', incarnation })
}

function reportFetchFailure(
  state: SparkExecutorState,
  task: SparkTask,
  { executor, incarnation }: TaskInput,
  problem: string,
  ctx: SparkHandlerContext,
): void {
  cancelTimers(ctx)
  reportOutcome(state, { kind: 'fetchFailed', task, source: { executor, incarnation } }, ctx)
  ctx.explain?.({
    says: say`${executorInSentence(executor)} ${problem}, so ${errorInSentence(`${formatSparkTask(task)} fails`)} on executor ${nodeInSentence(ctx.self)}`,
  })
}

function reportOutcome(state: SparkExecutorState, outcome: TaskOutcome, ctx: SparkHandlerContext): void {
  Object.assign(state, { running: null, outcome: Object.freeze(outcome) })
  ctx.send(SPARK_DRIVER, outcome)
}

function cancelTimers(ctx: SparkHandlerContext): void {
  ctx.replaceTimer({ kind: 'fetchTimeout' }, undefined)
  ctx.replaceTimer({ kind: 'taskComputed' }, undefined)
}

function ignoreOutdatedMessage(ctx: SparkHandlerContext): void {
  ctx.announce?.({ routine: true, says: say`${executorInSentence(ctx.self)} ignores a duplicated or outdated message` })
}
