import type { SparkFact } from '../../protocols/spark/facts.ts'
import type { Rdd } from '../../protocols/spark/program/types.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { findRecomputedPartitions } from './executorSentences.ts'

const milestones = defineMilestones({
  rddDefined: (line: number) => `Line ${line} runs`,
  jobStarts: (job: number) => `Job ${job} starts`,
  stageDone: (stage: number) => `Stage ${stage} ends`,
  stageDoneAgain: (stage: number) => `Stage ${stage} ends again`,
  jobDone: (job: number) => `Job ${job} ends`,
  executorLost: (executor: string) => `${executor} marked lost`,
  cacheRecomputed: (_rdd: number, partition: number) => `Partition ${partition} recomputed`,
  computedAgain: (_stage: number) => 'Computed again',
  programFailed: () => 'Program fails',
})

const routine = () => 'routine' as const

export const sparkTimelineMarks: TimelineMarksByFactKind<SparkFact> = {
  rddsDefined({ rdds }) {
    const { iteration, line } = rdds.at(-1) as Rdd
    return iteration > 0 ? undefined : milestones.rddDefined(line)
  },
  jobStarted: ({ job }) => milestones.jobStarts(job.id),
  taskSucceeded: ({ task, missingTasks, stageAttempts }) =>
    missingTasks > 0 || task.shuffle === null
      ? undefined
      : milestones[stageAttempts > 1 ? 'stageDoneAgain' : 'stageDone'](task.stage),
  jobEnded: ({ job }) => milestones.jobDone(job.id),
  executorLost: ({ executor }) => milestones.executorLost(executor),
  jobAborted: () => milestones.programFailed(),
  taskComputed({ report: { task } }) {
    const { lost, uncached } = findRecomputedPartitions(task)
    if (lost?.isCached) return milestones.cacheRecomputed(lost.rdd, lost.partition)
    return uncached && task.shuffle === null && task.partition === 0 ? milestones.computedAgain(task.stage) : undefined
  },
  taskStillRunning: routine,
  lostExecutorsProbed: routine,
  duplicateTaskAnswered: routine,
  driverIgnoredMessage: routine,
  executorIgnoredMessage: routine,
}
