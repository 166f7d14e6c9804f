import { changedValueInSentence, errorInSentence, type Sentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkHandlerContext } from '../messages.ts'
import { sparkMilestones } from '../milestones.ts'
import {
  executorInSentence,
  formatRddPartition,
  formatSparkTask,
  formatStoredData,
  joinSentences,
  sparkProgramLineId,
} from '../phrases.ts'
import { describePausedSparkProgram } from '../program/resultCache.ts'
import type { Rdd, SparkProgram } from '../program/types.ts'
import type { PlannedPartition, SparkExecutorState, SparkTask, TaskReport } from '../state.ts'

type RddPartition = Pick<PlannedPartition, 'rdd' | 'partition'>

function lineageOf(task: SparkTask, program: SparkProgram) {
  const { rdds } = describePausedSparkProgram(program, task.results)
  const rddOf = ({ rdd }: RddPartition) => rdds[rdd] as Rdd
  return { rddOf, nameOf: (item: RddPartition) => formatRddPartition(rddOf(item), item.partition) }
}

export function explainTaskStart(task: SparkTask, program: SparkProgram, ctx: SparkHandlerContext): void {
  const { rddOf, nameOf } = lineageOf(task, program)
  const cached = task.inputs.find(({ block }) => block === null)
  const source = task.computes.find((item) => rddOf(item).dependencies.length === 0)
  const blocks = task.inputs.filter(({ block }) => block !== null).length
  const reads: Sentence[] = []
  if (source !== undefined)
    reads.push([
      rddOf(source).operation === 'textFile' ? 'reads its part of the input file' : 'has its records from the driver',
    ])
  if (cached !== undefined)
    reads.push([
      cached.executor === ctx.self
        ? `finds ${nameOf(cached)} in its cache`
        : `fetches ${nameOf(cached)} from another cache`,
    ])
  if (blocks > 0)
    reads.push([
      blocks === 1 ? 'needs a block from 1 shuffle file' : `needs one block from each of ${blocks} shuffle files`,
    ])
  ctx.explain?.({
    line: sparkProgramLineId(rddOf(task.computes[0] ?? task).line),
    says: say`${executorInSentence(ctx.self)} starts ${formatSparkTask(task)}. It ${joinSentences(reads)}`,
  })
}

export function explainTaskReport(
  { task, written }: TaskReport,
  program: SparkProgram,
  ctx: SparkHandlerContext,
): void {
  const { rddOf, nameOf } = lineageOf(task, program)
  const self = executorInSentence(ctx.self)
  const { computes } = task
  const cached = computes.findLast(({ isCached }) => isCached)
  const lost = cached?.recomputed === 'lost' ? cached : computes.findLast(({ recomputed }) => recomputed === 'lost')
  const repeated = computes.findLast(({ recomputed }) => recomputed === 'notCached')
  for (const item of [...computes, lost ?? task]) ctx.explain?.({ line: sparkProgramLineId(rddOf(item).line) })
  if (lost?.isCached) ctx.announce?.({ milestone: sparkMilestones.cacheRecomputed(lost.rdd, lost.partition) })
  else if (repeated !== undefined && task.shuffle === null && task.partition === 0)
    ctx.announce?.({ milestone: sparkMilestones.computedAgain(task.stage) })
  if (!ctx.explain) return

  let work = say`computes ${changedValueInSentence(nameOf(task))}`
  if (lost !== undefined)
    work = say`follows the lineage and ${changedValueInSentence(`recomputes ${nameOf(lost)}`)}, which was lost${lost.isCached ? ', and caches it again' : ''}`
  else if (repeated !== undefined)
    work = say`${changedValueInSentence(`computes ${nameOf(repeated)} again`)}, because it was not cached`
  else if (cached !== undefined)
    work = say`computes ${changedValueInSentence(nameOf(cached))} and keeps it in its cache`
  else if (computes.length === 0) work = say`computes no partition, because ${nameOf(task)} is cached`
  else if (computes.length > 1) work = say`${work} in one pass through ${computes.length} RDDs`
  const records = formatCount(
    written.reduce((sum, { count }) => sum + count, 0),
    'record',
  )
  const output = task.shuffle === null ? 'sends the task’s result to the driver' : `writes ${records} to a shuffle file`
  ctx.explain({ says: say`${self} ${work}. It ${output}` })
}

/** Completes the sentence "Executor E2 crashes". */
export function describeExecutorData({ cache, shuffleFiles }: SparkExecutorState): Sentence {
  const data = formatStoredData(Object.keys(cache).length, Object.keys(shuffleFiles).length)
  return data === ''
    ? say`. It held no cached partitions or shuffle files`
    : say` and loses ${errorInSentence(data)}. The driver does not know this yet`
}
