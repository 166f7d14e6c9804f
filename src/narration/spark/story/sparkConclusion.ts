import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import type { SparkFact } from '../../../protocols/spark/facts.ts'
import type { Rdd } from '../../../protocols/spark/program/types.ts'
import { formatSparkProgramFailure } from '../../../protocols/spark/programFailure.ts'
import { isWaitingForExecutors } from '../../../protocols/spark/progress.ts'
import { findCachedInputOfTask, type SparkNodeState, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import {
  chooseMainFaultOfJob,
  explainMessageFaultOfJob,
  explainSilenceOfNode,
  findJobEnd,
  formatJobDelay,
  formatJobNode,
  measureJobDelay,
} from '../../story/jobFaults.ts'
import type { Conclusion, FinishedRun } from '../../story/labStory.ts'
import { formatCacheAndShuffleFileCounts, formatRddName, formatRddPartition } from '../phrases.ts'

export type FinishedSparkRun = FinishedRun<SparkNodeState, SparkConfig, SparkFact>

const MAX_VALUE_CHARACTERS = 30
const RESEND = 'the driver sends a task again if its result is late, and the executor runs it only once'
const REFETCH = 'an executor repeats its fetch request after a timeout'
const RECOVERIES = { launchTask: RESEND, taskFinished: RESEND, fetchBlocks: REFETCH, blocks: REFETCH }

/** Lists the tasks of the latest submission, and the work that they repeated. */
export function summarizeSparkTasks({ end }: FinishedSparkRun) {
  const launched = Object.values(sparkDriverOf(end).tasks)
  const done = launched.flatMap(({ task, status }) => (status === 'done' ? task : []))
  const computed = done.flatMap(({ computes, executor }) => computes.map((item) => ({ ...item, executor })))
  const files = done.flatMap(({ shuffle, partition }) => (shuffle === null ? [] : `${shuffle} ${partition}`))
  return {
    launched,
    done,
    restored: computed.filter(({ recomputed, isCached }) => recomputed === 'lost' && isCached),
    uncached: computed.filter(({ recomputed }) => recomputed === 'notCached'),
    rewrittenFiles: files.length - new Set(files).size,
  }
}

export function concludeSparkRun(run: FinishedSparkRun): Conclusion {
  const { status, failure, results, executors } = sparkDriverOf(run.end)
  if (failure) {
    const cause =
      failure.kind === 'driverCrashed'
        ? 'Only the driver knows the lineage and schedules the tasks, so the program must start again from the beginning'
        : 'Each attempt lost its executor or could not fetch its input'
    return {
      kind: 'programFailed',
      says: say`${wrongValueInSentence('The program fails')}, because ${formatSparkProgramFailure(failure)}. ${cause}.`,
    }
  }
  if (isWaitingForExecutors(run.end)) {
    const names = Object.keys(executors)
    const live = names.find((name) => run.end.status(name) === 'up')
    return {
      kind: 'noExecutors',
      says: say`${wrongValueInSentence('The job cannot continue')}, because ${live ? say`the driver has lost every executor: ${explainSilenceOfNode(run, live)}` : 'every executor has crashed'}. The driver still has the lineage, so the job can resume when an executor returns.`,
    }
  }
  if (status === 'idle')
    return { kind: 'notStarted', says: ['No task has run, because the driver has not started the program.'] }
  if (status === 'running')
    return { kind: 'running', says: ['The program has no result yet, because the run ends before its tasks are done.'] }
  if (results.length === 0)
    return {
      kind: 'noAction',
      says: say`${changedValueInSentence('No task runs')}, because the program calls no action. Transformations are lazy: they only add RDDs to the lineage.`,
    }
  return { kind: 'programDone', says: explainFinishedProgram(run) }
}

function explainFinishedProgram(run: FinishedSparkRun): Sentence {
  const { results, jobs, application, executors } = sparkDriverOf(run.end)
  const old = run.original && sparkDriverOf(run.original.end)
  const isSame = JSON.stringify(old?.results) === JSON.stringify(results)
  const value = results.at(-1)
  const json = JSON.stringify(value) ?? ''
  const shown =
    Array.isArray(value) && jobs.at(-1)?.action.operation !== 'reduce' ? formatCount(value.length, 'record') : json
  const subject = results.length === 1 && jobs[0] ? `The action ${jobs[0].action.operation}()` : 'The last action'
  const outcome = changedValueInSentence(
    isSame
      ? `The program returns the same ${results.length > 1 ? 'results' : 'result'} ${formatJobDelay(run)}`
      : `${subject} returns ${shown.length > MAX_VALUE_CHARACTERS ? 'its result' : shown}`,
  )
  const fault = chooseMainFaultOfJob(run)
  const recovery = explainRecovery(run)
  if (recovery) return say`${outcome}, although ${recovery}.`
  if (application > 1)
    return say`${outcome}, because it was run again. A new application cannot use the earlier cache or shuffle files, so it computed everything from the input.`
  if (fault) return say`${outcome}. ${explainAbsorbedFault(run, fault)}`
  const count = Object.keys(executors).length
  if (old && count !== Object.keys(old.executors).length && old.program.source === run.scenario.config.program)
    return say`${outcome} with ${formatCount(count, 'executor')}. A stage has one task per partition, and each executor runs one task at a time, so the executors limit how many tasks run in parallel.`
  return say`${outcome}. ${explainDataFlow(run)}.`
}

/** Says how the program recovered from lost executors, after "although". Returns undefined if no work was repeated. */
function explainRecovery(run: FinishedSparkRun): Sentence | undefined {
  const { launched, restored, rewrittenFiles } = summarizeSparkTasks(run)
  const interrupted = launched.length - launched.filter(({ status }) => status === 'done').length
  const data = formatCacheAndShuffleFileCounts(restored.length, rewrittenFiles)
  if (data === '' && interrupted === 0) return undefined
  const losses = new Map(
    run.recording.milestones.flatMap(({ kind, args, step }) =>
      kind === 'executorLost' ? [[String(args[0]), step] as const] : [],
    ),
  )
  const causes = joinSentences([...losses].slice(-2).map(([name, step]) => explainSilenceOfNode(run, name, step)))
  const [first] = restored
  if (first && restored.length + rewrittenFiles === 1)
    return say`${causes}. The cached ${formatRddPartition(sparkDriverOf(run.end).rdds[first.rdd] as Rdd, first.partition)} was lost, so ${nodeInSentence(first.executor)} followed the lineage and recomputed only that partition`
  return data === ''
    ? say`${causes}. The driver ran ${formatCount(interrupted, 'interrupted task')} again, and no stored data had to be recomputed`
    : say`${causes}. Spark followed the lineage to recompute only the lost data: ${data}`
}

function explainAbsorbedFault(run: FinishedSparkRun, fault: Step): Sentence {
  if (fault.messageId !== null) return explainMessageFaultOfJob(run, fault, RECOVERIES)
  const subject = fault.node === null ? say`The network partition` : say`The crash of ${formatJobNode(fault.node)}`
  if (fault.index > (findJobEnd(run)?.index ?? 0))
    return say`${subject} came after the driver had received the last result.`
  return measureJobDelay(run) && run.recording.messages.some(({ lost }) => lost)
    ? say`${subject} cost no data, and the messages that it blocked were sent again after a timeout.`
    : say`${subject} did no harm, because it cost no running task and no data that a later task needed.`
}

/** Names the feature of the program that decides how much work its tasks do. */
function explainDataFlow(run: FinishedSparkRun): string {
  const { rdds, stages } = sparkDriverOf(run.end)
  const { done, uncached } = summarizeSparkTasks(run)
  const nameOf = ({ rdd }: { rdd: number }) => formatRddName(rdds[rdd] as Rdd)
  const repeated = uncached.at(-1)
  if (repeated) {
    const times = uncached.filter(({ rdd }) => rdd === repeated.rdd).length
    const isReadAgain = uncached.some(({ rdd }) => rdds[rdd]?.operation === 'textFile')
    return `Spark ${isReadAgain ? 'read the file again and ' : ''}ran ${formatCount(times, 'task')} that recomputed ${nameOf(repeated)}, because it keeps no RDD in memory without cache()`
  }
  const reads = done.flatMap((task) => findCachedInputOfTask(task) ?? [])
  if (reads[0]) return `Spark computed ${nameOf(reads[0])} only once, because cache() kept it in memory for later tasks`
  const shuffles = new Set(stages.flatMap(({ shuffle }) => shuffle ?? [])).size
  return shuffles === 0
    ? 'Spark needed no shuffle, because all dependencies are narrow: each task computes its partition on its own'
    : `Spark needed ${formatCount(shuffles, 'shuffle')}, because a wide dependency must bring together records from several partitions, which ends a stage`
}
