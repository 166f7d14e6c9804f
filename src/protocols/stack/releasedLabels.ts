/**
 * The milestone labels of an earlier version (commit c050a76). Saved scenarios refer to milestones by these labels, so
 * they must never change.
 */
export const LEGACY_WHOLE_STACK_MILESTONES = {
  crashMachine: (machine: string) => `${machine} dies`,
  jobLosesMachine: (machine: string) => `job loses ${machine}`,
  storeUnavailable: () => 'store gives up',
}
