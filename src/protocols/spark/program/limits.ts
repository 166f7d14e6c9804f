export const SPARK_PROGRAM_LIMITS = {
  sourceCharacters: 20_000,
  pathCharacters: 1000,
  rdds: 500,
  actions: 50,
  partitionsPerRdd: 64,
  recordsPerPartition: 200_000,
  /**
   * The maximum length of one partition as JSON. The same limit applies to all action results together, and to all data
   * passed to `parallelize`.
   */
  charactersPerPartition: 4_000_000,
  nestingDepth: 32,
  memoryBytes: 32 * 2 ** 20,
  /**
   * The limit for one call into the sandbox, in units of work (see sandbox/metering.ts). A call runs the program up to
   * an action, or applies a function to one partition. The limit grows with the size of the call's input, so that an
   * infinite loop over little data is stopped early.
   */
  workPerCall: { base: 40_000_000, perCharacter: 500, max: 200_000_000 },
} as const
