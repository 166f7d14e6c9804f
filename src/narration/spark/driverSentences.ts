import { distinctItems, includesKind } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { SparkDriverFact } from '../../protocols/spark/facts.ts'
import type { Rdd } from '../../protocols/spark/program/types.ts'
import type { SparkTask } from '../../protocols/spark/state.ts'
import { findCachedInputOfTask } from '../../protocols/spark/state.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import {
  DRIVER_AS_SENTENCE_SUBJECT,
  executorAsSentenceSubject,
  formatCacheAndShuffleFileCounts,
  formatRddName,
  formatSparkTask,
  sparkProgramLineId,
} from './phrases.ts'

const MAX_RESULT_CHARACTERS = 40

export const sparkDriverSentences: SentencesByFactKind<SparkDriverFact> = {
  programStarted: ({ application }) => ({
    says:
      application === 1
        ? say`${DRIVER_AS_SENTENCE_SUBJECT} starts the program. The executors are idle until the program calls an action`
        : say`${DRIVER_AS_SENTENCE_SUBJECT} starts the program again. A new application cannot use the earlier cache or shuffle files`,
  }),
  rddsDefined({ rdds }) {
    const last = rdds.at(-1) as Rdd
    const subject = joinSentences(rdds.map(({ operation }) => [`${operation}()`]))
    const added =
      rdds.length > 1 ? `add ${rdds.length} RDDs` : `adds ${last.name === null ? 'an RDD' : formatRddName(last)}`
    return {
      line: sparkProgramLineId(last.line),
      says:
        last.iteration > 0
          ? say`The loop adds ${formatCount(rdds.length, 'more RDD')} to the lineage. No task runs, because transformations are lazy`
          : say`${subject} ${changedValueInSentence(added)} to the lineage. ${describeNewRdds(rdds)}`,
    }
  },
  jobStarted({ job: { id, action, firstStage, finalStage }, neededStages }) {
    const stages = finalStage - firstStage + 1
    const division =
      stages === 1
        ? 'Its lineage has no shuffle, so it has one stage'
        : `Each shuffle ends a stage, so the job has ${stages} stages`
    const reuse =
      stages === neededStages
        ? ''
        : `. The driver skips ${formatCount(stages - neededStages, 'stage')} whose output already exists`
    return {
      line: sparkProgramLineId(action.line),
      says: say`The action ${action.operation}() ${changedValueInSentence(`starts job ${id}`)}. ${division}${reuse}`,
    }
  },
  tasksLaunched({ tasks, lineage }) {
    const task = tasks[0] as SparkTask
    const stages = distinctItems(tasks.map(({ stage }) => stage))
    const stageNames = say`${stages.length > 1 ? 'stages' : 'stage'} ${joinSentences(stages.map((id) => [String(id)]))}`
    const launched =
      tasks.length > 1
        ? say`${tasks.length} tasks of ${stageNames}`
        : say`${formatSparkTask(task)} on executor ${nodeInSentence(task.executor)}`
    const isRecovery = ({ shuffle, attempt, computes }: SparkTask) =>
      (shuffle !== null && attempt > 0) || computes.some(({ recomputed }) => recomputed === 'lost')
    const cachedInputs = tasks.map(findCachedInputOfTask)
    const cached = cachedInputs.includes(undefined) ? undefined : cachedInputs[0]
    const reason = tasks.every(isRecovery)
      ? ', to compute only the missing data'
      : cached === undefined
        ? ''
        : `${tasks.length > 1 ? ' on the executors that' : ', which'} cached ${formatRddName(lineage[cached.rdd] as Rdd)} earlier`
    return explanation`${DRIVER_AS_SENTENCE_SUBJECT} launches ${launched}${reason}`
  },
  taskSucceeded({ task: { executor, stage, shuffle }, missingTasks }) {
    if (missingTasks > 0)
      return explanation`${executorAsSentenceSubject(executor)} ${shuffle === null ? 'returns its result' : 'reports its shuffle file'} to the driver. Stage ${stage} still needs ${formatCount(missingTasks, 'task')}`
    return shuffle === null
      ? []
      : explanation`${changedValueInSentence(`Stage ${stage} ends`)}, because all its shuffle files are written`
  },
  jobEnded: ({ job, needsAnotherJob }) => ({
    line: sparkProgramLineId(job.action.line),
    says: say`Job ${job.id} ends, because the driver has the result of every task${needsAnotherJob ? '. take() needs more records, so another job will read more partitions' : ''}`,
  }),
  actionReturned({ action: { operation, line }, result }) {
    const json = JSON.stringify(result)
    const shortened = json.length > MAX_RESULT_CHARACTERS ? 'its value' : json
    const value = Array.isArray(result) && operation !== 'reduce' ? formatCount(result.length, 'record') : shortened
    return { line: sparkProgramLineId(line), says: say`${operation}() returns ${changedValueInSentence(value)}` }
  },
  programEnded: ({ actionCount }) => ({
    says: [actionCount > 0 ? 'The program ends' : 'The program ends without an action, so no task ever runs'],
  }),

  taskResent: ({ task }) =>
    explanation`${DRIVER_AS_SENTENCE_SUBJECT} has no result of ${formatSparkTask(task)} yet. A message may be lost, so it sends the task to executor ${nodeInSentence(task.executor)} again`,
  taskStillRunning: ({ task }) =>
    explanation`${executorAsSentenceSubject(task.executor)} is alive, so the driver keeps waiting`,
  fetchFailureReported: ({ task, source }) =>
    explanation`${executorAsSentenceSubject(task.executor)} reports that it could not fetch its input from executor ${nodeInSentence(source)}`,
  executorTimedOut: ({ executor }) =>
    explanation`${executorAsSentenceSubject(executor)} does not reply, so the driver marks it lost`,
  executorLost({ executor, cachedPartitions, shuffleFiles }) {
    const lost = formatCacheAndShuffleFileCounts(cachedPartitions, shuffleFiles)
    return {
      says:
        lost === ''
          ? say`${executorAsSentenceSubject(executor)} held no data that the driver knew of`
          : say`${DRIVER_AS_SENTENCE_SUBJECT} marks the data on executor ${nodeInSentence(executor)} as missing: ${wrongValueInSentence(lost)}`,
    }
  },
  lostExecutorsProbed: ({ count }) =>
    explanation`${DRIVER_AS_SENTENCE_SUBJECT} ${count > 0 ? 'asks each lost executor to restart' : 'needs no executor to restart'}`,
  executorRegistered: ({ executor }) =>
    explanation`${executorAsSentenceSubject(executor)} has restarted without its data, and can run tasks again`,
  jobAborted: ({ task, failures }) =>
    explanation`${DRIVER_AS_SENTENCE_SUBJECT} ${wrongValueInSentence('aborts the job')}, because ${formatSparkTask(task)} failed ${failures} times`,
  driverIgnoredMessage: () => explanation`${DRIVER_AS_SENTENCE_SUBJECT} ignores a duplicated or outdated message`,
  driverCrashed: () =>
    explanation`${DRIVER_AS_SENTENCE_SUBJECT} crashes. Only the driver knows the lineage, so the program fails`,
  driverRecovered: () =>
    explanation`${DRIVER_AS_SENTENCE_SUBJECT} restarts. It can run the program again, but only from the beginning`,
}

function describeNewRdds(rdds: readonly Rdd[]): string {
  const wide = rdds.findLast(({ dependencies }) => includesKind(dependencies, 'shuffle'))
  if (rdds.some(({ isCached }) => isCached)) return 'cache() stores nothing until an action computes the RDD'
  if (wide !== undefined) return `${wide.operation}() has a wide dependency, so it will need a shuffle`
  if (rdds.some(({ operation }) => operation === 'join'))
    return 'Both inputs of join() have the same partitioner, so it needs no shuffle'
  if (rdds[0]?.operation === 'textFile') return 'Spark does not read the file yet'
  return 'No task runs, because transformations are lazy'
}
