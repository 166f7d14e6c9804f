// Says which work a finished Spark program has done or repeated.

import { greatest } from 'd3-array'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { Rdd } from '../../../protocols/spark/program/types.ts'
import { findCachedInputOfTask, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { explainWaitOfJob, findJobEnd } from '../../story/jobFaults.ts'
import type { Cause, ValueExplanation } from '../../story/labStory.ts'
import { eventAt } from '../../story/storyParts.ts'
import { formatCacheAndShuffleFileCounts, formatRddName, formatRddPartition } from '../phrases.ts'
import { type FinishedSparkRun, subjectsOfRdd, summarizeSparkTasks } from './sparkSummary.ts'

type SparkCause = Cause<FinishedSparkRun>
type SparkMechanism = Pick<ValueExplanation, 'mechanisms' | 'subjects'>

/** @param causes the changes without which the program finishes at another time. */
export function explainTimeOfProgram(run: FinishedSparkRun, causes: readonly SparkCause[]): SparkMechanism {
  const delayOf = ({ repeated }: SparkCause) => (findJobEnd(run)?.time_us ?? 0) - (findJobEnd(repeated)?.time_us ?? 0)
  const cause = greatest(causes, delayOf)
  if (cause === undefined || cause.change.settings || delayOf(cause) <= 0) return {}
  return explainRecovery(run, cause) ?? { mechanisms: explainWaitOfJob(run, cause, causes.length === 1) }
}

/** Says which work the program repeated after the driver had marked an executor lost. */
function explainRecovery(run: FinishedSparkRun, cause: SparkCause): SparkMechanism | undefined {
  const losses = listAffectedSteps(run, cause).filter(({ milestone }) => milestone?.kind === 'executorLost')
  if (losses.length === 0) return undefined
  const names = nodesInSentence(distinctItems(losses.map(({ milestone }) => String(milestone?.args[0]))))
  const [now, without] = [summarizeSparkTasks(run), summarizeSparkTasks(cause.repeated)]
  const restored = now.restored.filter(
    ({ rdd, partition }) => !without.restored.some((old) => old.rdd === rdd && old.partition === partition),
  )
  const files = Math.max(0, now.rewrittenFiles - without.rewrittenFiles)
  const [first] = restored
  if (first && restored.length + files === 1) {
    const partition = formatRddPartition(sparkDriverOf(run.end).rdds[first.rdd] as Rdd, first.partition)
    return {
      mechanisms: eventAt(
        losses[0]?.index,
        say`the driver marked ${names} lost, so ${nodeInSentence(first.executor)} recomputed the cached ${partition} from the lineage`,
      ),
      subjects: subjectsOfRdd(run, first),
    }
  }
  const data = formatCacheAndShuffleFileCounts(restored.length, files)
  if (data)
    return {
      mechanisms: eventAt(
        losses[0]?.index,
        say`the driver marked ${names} lost, so Spark recomputed ${data} from the lineage`,
      ),
    }
  const interrupted = now.launched.length - now.done.length - (without.launched.length - without.done.length)
  return interrupted > 0
    ? {
        mechanisms: eventAt(
          losses[0]?.index,
          say`the driver marked ${names} lost and ran ${formatCount(interrupted, 'unfinished task')} again`,
        ),
      }
    : undefined
}

/** Names the feature of the program that decides how much work its tasks do. */
export function explainDataFlow(run: FinishedSparkRun): Omit<ValueExplanation, 'kind'> {
  const { rdds, stages } = sparkDriverOf(run.end)
  const { done, uncached, restored } = summarizeSparkTasks(run)
  const nameOf = ({ rdd }: { rdd: number }) => formatRddName(rdds[rdd] as Rdd)
  const repeated = uncached.at(-1)
  if (repeated) {
    const times = uncached.filter(({ rdd }) => rdd === repeated.rdd).length
    const isReadAgain = uncached.some(({ rdd }) => rdds[rdd]?.splits !== undefined)
    return {
      outcome: `Spark ${isReadAgain ? 'read the file again and ' : ''}ran ${formatCount(times, 'task')} that recomputed ${nameOf(repeated)}`,
      subjects: subjectsOfRdd(run, repeated),
    }
  }
  const [read] = done.flatMap((task) => findCachedInputOfTask(task) ?? [])
  if (read && restored.length === 0)
    return {
      outcome: `Spark computed ${nameOf(read)} only once`,
      subjects: subjectsOfRdd(run, read),
    }
  const shuffles = new Set(stages.flatMap(({ shuffle }) => shuffle ?? [])).size
  return shuffles === 0
    ? { outcome: 'Spark needed no shuffle' }
    : {
        outcome: `Spark needed ${formatCount(shuffles, 'shuffle')}`,
      }
}
