import { changedValueInSentence, errorInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkHandlerContext } from '../messages.ts'
import { sparkMilestones } from '../milestones.ts'
import {
  executorInSentence,
  formatRddName,
  formatSparkTask,
  formatStoredData,
  joinSentences,
  sparkProgramLineId,
  THE_DRIVER,
} from '../phrases.ts'
import type { Rdd, RddAction, SparkRecord } from '../program/types.ts'
import type { SparkDriverState, SparkJob, SparkStage, SparkTask } from '../state.ts'
import { getMissingParentStages, stagesOfSparkJob } from './stages.ts'

const MAX_RESULT_CHARACTERS = 40

export function explainNewRdds(rdds: readonly Rdd[], ctx: SparkHandlerContext): void {
  const last = rdds.at(-1) as Rdd
  const line = sparkProgramLineId(last.line)
  if (last.iteration > 0) {
    const says = say`The loop adds ${formatCount(rdds.length, 'more RDD')} to the lineage. No task runs, because transformations are lazy`
    return ctx.explain?.({ line, says })
  }
  const subject = joinSentences(rdds.map(({ operation }) => [`${operation}()`]))
  const added =
    rdds.length > 1 ? `add ${rdds.length} RDDs` : `adds ${last.name === null ? 'an RDD' : formatRddName(last)}`
  ctx.announce?.({
    line,
    milestone: sparkMilestones.rddDefined(last.line),
    says: say`${subject} ${changedValueInSentence(added)} to the lineage. ${describeNewRdds(rdds)}`,
  })
}

function describeNewRdds(rdds: readonly Rdd[]): string {
  const wide = rdds.findLast(({ dependencies }) => dependencies.some(({ kind }) => kind === 'shuffle'))
  if (rdds.some(({ isCached }) => isCached)) return 'cache() stores nothing until an action computes the RDD'
  if (wide !== undefined) return `${wide.operation}() has a wide dependency, so it will need a shuffle`
  if (rdds.some(({ operation }) => operation === 'join'))
    return 'Both inputs of join() have the same partitioner, so it needs no shuffle'
  if (rdds[0]?.operation === 'textFile') return 'Spark does not read the file yet'
  return 'No task runs, because transformations are lazy'
}

export function explainJobStart(state: SparkDriverState, job: SparkJob, ctx: SparkHandlerContext): void {
  if (!ctx.announce) return
  const stages = stagesOfSparkJob(state, job)
  // A set also visits the items that are added during the loop.
  const needed = new Set(stages.slice(-1))
  for (const stage of needed) for (const parent of getMissingParentStages(state, stage)) needed.add(parent)
  const skipped = stages.length - needed.size
  const division =
    stages.length === 1
      ? 'Its lineage has no shuffle, so it has one stage'
      : `Each shuffle ends a stage, so the job has ${stages.length} stages`
  const reuse = skipped === 0 ? '' : `. The driver skips ${formatCount(skipped, 'stage')} whose output already exists`
  ctx.announce({
    line: sparkProgramLineId(job.action.line),
    milestone: sparkMilestones.jobStarts(job.id),
    says: say`The action ${job.action.operation}() ${changedValueInSentence(`starts job ${job.id}`)}. ${division}${reuse}`,
  })
}

export function explainLaunches(state: SparkDriverState, tasks: readonly SparkTask[], ctx: SparkHandlerContext): void {
  const [task] = tasks
  if (task === undefined) return
  const stages = [...new Set(tasks.map(({ stage }) => stage))]
  const stageNames = say`${stages.length > 1 ? 'stages' : 'stage'} ${joinSentences(stages.map((id) => [String(id)]))}`
  const launched =
    tasks.length > 1
      ? say`${tasks.length} tasks of ${stageNames}`
      : say`${formatSparkTask(task)} on executor ${nodeInSentence(task.executor)}`
  const isRecovery = ({ shuffle, attempt, computes }: SparkTask) =>
    (shuffle !== null && attempt > 0) || computes.some(({ recomputed }) => recomputed === 'lost')
  const cachedInputs = tasks.map(({ inputs }) => inputs.find(({ block }) => block === null))
  const cached = cachedInputs.includes(undefined) ? undefined : cachedInputs[0]
  const reason = tasks.every(isRecovery)
    ? ', to compute only the missing data'
    : cached === undefined
      ? ''
      : `${tasks.length > 1 ? ' on the executors that' : ', which'} cached ${formatRddName(state.rdds[cached.rdd] as Rdd)} earlier`
  ctx.explain?.({ says: say`${THE_DRIVER} launches ${launched}${reason}` })
}

export function explainTaskSuccess(
  task: SparkTask,
  stage: SparkStage,
  missing: number,
  ctx: SparkHandlerContext,
): void {
  if (missing > 0) {
    const output = task.shuffle === null ? 'returns its result' : 'reports its shuffle file'
    ctx.explain?.({
      says: say`${executorInSentence(task.executor)} ${output} to the driver. Stage ${stage.id} still needs ${formatCount(missing, 'task')}`,
    })
  } else if (task.shuffle !== null) {
    ctx.announce?.({
      milestone: stage.attempts > 1 ? sparkMilestones.stageDoneAgain(stage.id) : sparkMilestones.stageDone(stage.id),
      says: say`${changedValueInSentence(`Stage ${stage.id} ends`)}, because all its shuffle files are written`,
    })
  }
}

export function explainExecutorLoss(executor: string, cached: number, files: number, ctx: SparkHandlerContext): void {
  const lost = formatStoredData(cached, files)
  ctx.announce?.({
    milestone: sparkMilestones.executorLost(executor),
    says:
      lost === ''
        ? say`${executorInSentence(executor)} held no data that the driver knew of`
        : say`${THE_DRIVER} marks the data on executor ${nodeInSentence(executor)} as missing: ${errorInSentence(lost)}`,
  })
}

export function explainSparkFailure(reason: string, ctx: SparkHandlerContext): void {
  ctx.announce?.({
    milestone: sparkMilestones.programFailed(),
    says: say`${THE_DRIVER} ${errorInSentence('aborts the job')}, because ${reason}`,
  })
}

export function explainJobEnd({ id, action }: SparkJob, needsAnotherJob: boolean, ctx: SparkHandlerContext): void {
  const next = needsAnotherJob ? '. take() needs more records, so another job will read more partitions' : ''
  ctx.announce?.({
    line: sparkProgramLineId(action.line),
    milestone: sparkMilestones.jobDone(id),
    says: say`Job ${id} ends, because the driver has the result of every task${next}`,
  })
}

export function explainActionResult(
  { operation, line }: RddAction,
  result: SparkRecord,
  ctx: SparkHandlerContext,
): void {
  if (!ctx.explain) return
  const json = JSON.stringify(result)
  const shortened = json.length > MAX_RESULT_CHARACTERS ? 'its value' : json
  const value = Array.isArray(result) && operation !== 'reduce' ? formatCount(result.length, 'record') : shortened
  ctx.explain({ line: sparkProgramLineId(line), says: say`${operation}() returns ${changedValueInSentence(value)}` })
}

export function explainProgramEnd({ results }: SparkDriverState, ctx: SparkHandlerContext): void {
  ctx.explain?.({
    says: [results.length > 0 ? 'The program ends' : 'The program ends without an action, so no task ever runs'],
  })
}
