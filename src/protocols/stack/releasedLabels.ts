/** The milestone labels of release c050a76. Stored key steps contain them, so they must never change. */
export const LEGACY_STACK_MILESTONE_LABELS = {
  crashMachine: (machine: string) => `${machine} dies`,
  jobLosesMachine: (machine: string) => `job loses ${machine}`,
  storeUnavailable: () => 'store gives up',
}
