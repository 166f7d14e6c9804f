export const CUSTOM_PROTOCOL_LIMITS = {
  sourceCharacters: 50_000,
  nodes: 50,
  nodeNameCharacters: 16,
  /** The maximum length of the name of a timer, a command or an invariant. */
  nameCharacters: 80,
  commands: 20,
  invariants: 20,
  /** The maximum length of a node's state as JSON. */
  stateCharacters: 20_000,
  /** The maximum length of a message as JSON. */
  messageCharacters: 10_000,
  nestingDepth: 32,
  sayCharacters: 500,
  conclusionCharacters: 260,
  /** The maximum length of each list of events that `conclusion` gets, as JSON. */
  historyCharacters: 300_000,
  /** The maximum length of one result of a view, as JSON. */
  viewCharacters: 4000,
  timerMs: 3_600_000,
  effectsPerCall: 1000,
  logsPerCall: 50,
  choicesPerCall: 50,
  optionsPerChoice: 1000,
  /** The size of all messages and other effects of one call. */
  effectCharactersPerCall: 200_000,
  memoryBytes: 16 * 2 ** 20,
  /** The computation that one call of a handler may do, in the units of work that sandbox/metering.ts defines. */
  workPerCall: 10_000_000,
  /** A view is called for many steps before the figure appears, so it gets less. */
  workPerViewCall: 200_000,
  workPerRun: 300_000_000,
} as const
