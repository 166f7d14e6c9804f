import type { Sentence } from '../../engine/record/stepNote.ts'
import { distinctItems, includesKind } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { SparkDriverFact } from '../../protocols/spark/facts.ts'
import { returnsRecords } from '../../protocols/spark/program/actions.ts'
import type { Rdd, RddAction, SparkRecord } from '../../protocols/spark/program/types.ts'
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
    // One call of randomSplit creates several RDDs.
    const called = rdds.filter(
      (rdd, i) =>
        (!rdd.isInternal || rdd === last) &&
        (rdd.operation !== 'randomSplit' || rdds[i - 1]?.operation !== rdd.operation),
    )
    const subject = joinSentences(called.map(({ operation }) => [`${operation}()`]))
    const added = `${called.length > 1 ? 'add' : 'adds'} ${rdds.length > 1 ? `${rdds.length} RDDs` : last.name === null ? 'an RDD' : formatRddName(last)}`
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
    const starts = changedValueInSentence(`starts job ${id}`)
    return {
      line: sparkProgramLineId(action.line),
      says: action.sortPreparation
        ? say`${action.operation}() is a transformation, but it ${starts} to ${action.sortPreparation} the keys. It needs a key range for each partition${reuse}`
        : say`${action.purpose ? '' : 'The action '}${action.operation}() ${starts}${action.purpose ? ` to ${PURPOSES[action.purpose].goal}` : ''}. ${division}${reuse}`,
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
  taskSucceeded({ task: { executor, stage, shuffle, partition, attempt }, missingTasks, stageAttempts }) {
    if (missingTasks > 0)
      return explanation`${executorAsSentenceSubject(executor)} ${shuffle === null ? 'returns its result' : 'reports its shuffle file'} to the driver. Stage ${stage} still needs ${formatCount(missingTasks, 'task')}`
    if (shuffle === null) return []
    const cause =
      stageAttempts > 1 && attempt > 0
        ? say`${nodeInSentence(executor)} has recomputed the missing shuffle file of partition ${partition} from the lineage`
        : 'every task has reported its shuffle file'
    return explanation`${changedValueInSentence(`Stage ${stage} ends`)}, because ${cause}`
  },
  jobEnded: ({ job, needsAnotherJob }) => ({
    line: sparkProgramLineId(job.action.line),
    says: say`Job ${job.id} ends, because the driver has the result of every task${needsAnotherJob ? `. ${job.action.operation}() needs more records, so another job will read more partitions` : ''}`,
  }),
  actionReturned: ({ action, result }) => ({
    line: sparkProgramLineId(action.line),
    says: say`${action.operation}() ${describeActionResult(action, result)}`,
  }),
  rddUnpersisted: ({ rdd, line, cachedPartitions }) => ({
    line: sparkProgramLineId(line),
    says:
      cachedPartitions === 0
        ? say`unpersist() frees no memory, because no partition of ${formatRddName(rdd)} is cached`
        : say`unpersist() ${changedValueInSentence(`removes ${formatRddName(rdd)} from the cache`)}. The lineage remains, so a later action can compute the RDD again`,
  }),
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

const PURPOSES = {
  count: { goal: 'count the records first', outcome: 'now knows the number of records in each partition' },
  range: {
    goal: 'find the smallest and the largest value',
    outcome: 'uses the smallest and the largest value to choose its buckets',
  },
  checkpoint: {
    goal: 'save the RDD to reliable storage',
    outcome: 'has saved the RDD, so later tasks read the checkpoint instead of following the lineage',
  },
}

function describeActionResult(action: RddAction, result: SparkRecord): Sentence {
  if (action.purpose) return [PURPOSES[action.purpose].outcome]
  if (action.sortPreparation === 'count') return ['uses the number of keys to choose the size of its sample']
  if (action.sortPreparation && action.jobs?.length === 0)
    return ['needs no sample of the keys, because its result has only one partition']
  if (action.sortPreparation === 'sample')
    return say`${changedValueInSentence('chooses the key ranges')} from the sample, so that the partitions get similar sizes`
  if (action.outputPath !== undefined)
    return say`has written ${changedValueInSentence('one file for each partition')} to the folder “${action.outputPath}”`
  if (action.returnsNothing) return ['returns nothing, because its function ran on the executors']
  const json = JSON.stringify(result)
  const shortened = json.length > MAX_RESULT_CHARACTERS ? 'its value' : json
  const value = Array.isArray(result) && returnsRecords(action) ? formatCount(result.length, 'record') : shortened
  return say`returns ${changedValueInSentence(value)}`
}

function describeNewRdds(rdds: readonly Rdd[]): string {
  const wide = rdds.findLast(({ dependencies }) => includesKind(dependencies, 'shuffle'))
  if (rdds.some(({ isCached }) => isCached)) return 'cache() stores nothing until an action computes the RDD'
  if (wide !== undefined) return `${wide.operation}() has a wide dependency, so it will need a shuffle`
  for (const { operation, dependencies, partitioner } of rdds) {
    if (operation === 'cartesian')
      return 'Each partition of cartesian() pairs one partition of each input, so it needs no shuffle'
    if (operation === 'zip') return 'zip() pairs partitions with the same number, so it needs no shuffle'
    if (dependencies.length === 2 && partitioner !== null)
      return `Both inputs of ${operation}() have the same partitioner, so it needs no shuffle`
    if (
      dependencies.some((dependency) => 'groups' in dependency && dependency.groups?.some(({ length }) => length > 1))
    )
      return `${operation}() merges whole partitions, so it needs no shuffle`
  }
  if (rdds[0]?.splits) return 'Spark does not read the file yet'
  return 'No task runs, because transformations are lazy'
}
