import { defineMilestones } from '../../engine/kernel/milestone.ts'

export const sparkMilestones = defineMilestones({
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

const MAX_OUTLINE_LENGTH = 10
/** The kinds of milestones that an outline omits, from the most detailed outline to the shortest. */
const OMITTED_KINDS: readonly (readonly string[])[] = [[], ['rddDefined'], ['rddDefined', 'stageDone']]

/** Chooses the key steps of an edited program. Returns undefined if the run has too few or too many milestones. */
export function outlineSparkRun<Item extends { readonly kind: string }>(
  milestones: readonly Item[],
): Item[] | undefined {
  return OMITTED_KINDS.map((omitted) => milestones.filter(({ kind }, i) => i === 0 || !omitted.includes(kind))).find(
    ({ length }) => length > 1 && length <= MAX_OUTLINE_LENGTH,
  )
}
