import type { Sentence } from '../../engine/record/stepNote.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { sumOfField } from '../../protocols/collections.ts'
import type { SparkExecutorFact } from '../../protocols/spark/facts.ts'
import type { Rdd } from '../../protocols/spark/program/types.ts'
import type { PartitionToCompute, SparkTask } from '../../protocols/spark/state.ts'
import { findCachedInputOfTask } from '../../protocols/spark/state.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import {
  executorAsSentenceSubject,
  formatCacheAndShuffleFileCounts,
  formatRddPartition,
  formatSparkTask,
  sparkProgramLineId,
} from './phrases.ts'

type RddPartition = Pick<PartitionToCompute, 'rdd' | 'partition'>

function lookUpIn(lineage: readonly Rdd[]) {
  const rddOf = ({ rdd }: RddPartition) => lineage[rdd] as Rdd
  return { rddOf, nameOf: (item: RddPartition) => formatRddPartition(rddOf(item), item.partition) }
}

/**
 * Finds the partitions that a task computes for a second time. The result's `lost` is a partition whose stored copy was
 * lost in a crash, and `uncached` is a partition that was never cached.
 */
export function findRecomputedPartitions({ computes }: SparkTask) {
  const cached = computes.findLast(({ isCached }) => isCached)
  return {
    lost: cached?.recomputed === 'lost' ? cached : computes.findLast(({ recomputed }) => recomputed === 'lost'),
    uncached: computes.findLast(({ recomputed }) => recomputed === 'notCached'),
  }
}

export const sparkExecutorSentences: SentencesByFactKind<SparkExecutorFact> = {
  taskStarted({ task, lineage }, self) {
    const { rddOf, nameOf } = lookUpIn(lineage)
    const cached = findCachedInputOfTask(task)
    const source = task.computes.find((item) => rddOf(item).dependencies.length === 0 && !rddOf(item).isCheckpointed)
    const checkpointed = task.computes.find((item) => rddOf(item).isCheckpointed)
    const blocks = task.inputs.filter(({ block }) => block !== null)
    const files = new Set(idsOfItems(blocks)).size
    const reads: Sentence[] = []
    if (source !== undefined)
      reads.push([rddOf(source).splits ? 'reads its part of the input file' : 'has its records from the driver'])
    if (checkpointed !== undefined) reads.push([`reads ${nameOf(checkpointed)} from its checkpoint`])
    if (cached !== undefined)
      reads.push([
        cached.executor === self
          ? `finds ${nameOf(cached)} in its cache`
          : `fetches ${nameOf(cached)} from another cache`,
      ])
    if (blocks.length > files) reads.push([`needs ${blocks.length} blocks from ${formatCount(files, 'shuffle file')}`])
    else if (files > 0)
      reads.push([
        files === 1 ? 'needs a block from 1 shuffle file' : `needs one block from each of ${files} shuffle files`,
      ])
    return {
      line: sparkProgramLineId(rddOf(task.computes[0] ?? task).line),
      says: say`${executorAsSentenceSubject(self)} starts ${formatSparkTask(task)}. It ${reads.length > 0 ? joinSentences(reads) : 'has no input'}`,
    }
  },
  blocksServed: ({ reader, block, records }, self) => ({
    says:
      records === undefined
        ? say`${executorAsSentenceSubject(self)} has restarted, so it no longer has the data that executor ${nodeInSentence(reader)} requests`
        : records === 0
          ? say`${executorAsSentenceSubject(self)} has no records for the task of executor ${nodeInSentence(reader)}, so it sends an empty block`
          : say`${executorAsSentenceSubject(self)} sends ${formatCount(records, 'record')} to executor ${nodeInSentence(reader)}, from ${block === null ? 'its cache' : block === 'several' ? 'its shuffle files' : `the shuffle block for partition ${block}`}`,
  }),
  blocksReceived: ({ from, records, isComplete }, self) =>
    explanation`${executorAsSentenceSubject(self)} receives ${formatCount(records, 'record')} from executor ${nodeInSentence(from)}. ${isComplete ? 'The task has all its input now, so it starts to compute' : 'The task waits for the rest of its input'}`,
  taskComputed({ report: { task, written }, lineage }, self) {
    const { rddOf, nameOf } = lookUpIn(lineage)
    const { computes } = task
    const { lost, uncached } = findRecomputedPartitions(task)
    const cached = computes.findLast(({ isCached }) => isCached)
    const rddCount = new Set(computes.map(({ rdd }) => rdd)).size
    let work = say`computes ${changedValueInSentence(nameOf(task))}`
    if (lost !== undefined)
      work = say`follows the lineage and ${changedValueInSentence(`recomputes ${nameOf(lost)}`)}, which was lost${lost.isCached ? ', and caches it again' : ''}`
    else if (uncached !== undefined)
      work = say`${changedValueInSentence(`computes ${nameOf(uncached)} again`)}, because it was not cached`
    else if (cached !== undefined)
      work = say`computes ${changedValueInSentence(nameOf(cached))} and keeps it in its cache`
    else if (computes.length === 0) work = say`computes no partition, because ${nameOf(task)} is cached`
    else if (rddCount > 1) work = say`${work} in one pass through ${rddCount} RDDs`
    else if (rddOf(task).isCheckpointed)
      work = say`has read ${changedValueInSentence(nameOf(task))} from its checkpoint`
    const records = formatCount(sumOfField(written, 'count'), 'record')
    const output =
      task.shuffle === null ? 'sends the task’s result to the driver' : `writes ${records} to a shuffle file`
    return [
      ...[...computes, lost ?? task].map((item) => ({ line: sparkProgramLineId(rddOf(item).line) })),
      explanation`${executorAsSentenceSubject(self)} ${work}. It ${output}`,
    ]
  },

  cachedPartitionsDropped: ({ count }, self) =>
    explanation`${executorAsSentenceSubject(self)} ${changedValueInSentence(`drops ${formatCount(count, 'partition')}`)} from its cache, because the program called unpersist()`,
  outdatedTaskRefused: (_, self) =>
    explanation`${executorAsSentenceSubject(self)} refuses a task that was planned before its restart, and registers again`,
  duplicateTaskAnswered: ({ task, isRunning }, self) =>
    explanation`${executorAsSentenceSubject(self)} already has ${formatSparkTask(task)}, so it replies ${isRunning ? 'that the task is still running' : 'with the same outcome again'}`,
  fetchRetried: ({ source }, self) =>
    explanation`${executorAsSentenceSubject(self)} has no reply from executor ${nodeInSentence(source)}, so it sends its fetch request again`,
  fetchFailed: ({ task, source, cause }, self) =>
    explanation`${executorAsSentenceSubject(source)} ${cause === 'timeout' ? 'does not reply' : 'has lost the data'}, so ${wrongValueInSentence(`${formatSparkTask(task)} fails`)} on executor ${nodeInSentence(self)}`,
  restartRequested: (_, self) =>
    explanation`${executorAsSentenceSubject(self)} learns that the driver marked it lost, so it registers as a new, empty executor`,
  executorIgnoredMessage: (_, self) =>
    explanation`${executorAsSentenceSubject(self)} ignores a duplicated or outdated message`,
  executorCrashed({ cachedPartitions, shuffleFiles }, self) {
    const data = formatCacheAndShuffleFileCounts(cachedPartitions, shuffleFiles)
    return {
      says:
        data === ''
          ? say`${executorAsSentenceSubject(self)} crashes. It held no cached partitions or shuffle files`
          : say`${executorAsSentenceSubject(self)} crashes and loses ${wrongValueInSentence(data)}. The driver does not know this yet`,
    }
  },
  executorRecovered: (_, self) =>
    explanation`${executorAsSentenceSubject(self)} restarts with no cache and no shuffle files, and registers with the driver`,
}
