import { defineMilestones } from '../../engine/kernel/milestone.ts'

export const sparkMilestones = defineMilestones({
  rddDefined: (line: number) => `Line ${line} runs`,
  jobStarts: (job: number) => `Job ${job} starts`,
  stageDone: (stage: number) => `Stage ${stage} ends`,
  stageDoneAgain: (stage: number) => `Stage ${stage} ends again`,
  jobDone: (job: number) => `Job ${job} ends`,
  executorLost: (executor: string) => `${executor} marked lost`,
  cacheRecomputed: (_rdd: number, partition: number) => `Partition ${partition} recomputed`,
  programFailed: () => 'Program fails',
})
