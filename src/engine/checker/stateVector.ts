/**
 * A global state of the model checker, encoded as an array of integers. In order, the array holds the id of the
 * operation history, the counts of faults injected so far, the id of the network partition, the count of early
 * timeouts, the position in each node's list of scenario actions, the number of startup steps left (only if the search
 * includes them), the id of each node's state, and the sorted ids of the messages in flight. With FIFO channels, the
 * messages are sorted by channel and then in sending order.
 */
export type StateVector = readonly number[]

/**
 * The indices of the first entries of a state vector. From `FIRST_ACTION_COUNT_SLOT` on, each sequence of scenario actions
 * has one entry, which counts its completed actions. The entries for nodes and messages follow.
 */
export const [HISTORY_SLOT, FAULT_COUNTS_SLOT, PARTITION_SLOT, EARLY_TIMEOUTS_SLOT, FIRST_ACTION_COUNT_SLOT] = [
  0, 1, 2, 3, 4,
]

/**
 * The number at `FAULT_COUNTS_SLOT` packs four 8-bit counters, at these bit offsets. Each counts the transitions of one kind
 * so far. `fire` counts only periodic timers.
 */
const BUDGET_BIT_OFFSETS = { drop: 0, duplicate: 8, crash: 16, fire: 24 } as const
type BudgetKind = keyof typeof BUDGET_BIT_OFFSETS
export const MAX_FAULT_BUDGET = 255

export const countInjectedFaults = (vector: StateVector, kind: BudgetKind): number =>
  ((vector[FAULT_COUNTS_SLOT] as number) >>> BUDGET_BIT_OFFSETS[kind]) & MAX_FAULT_BUDGET

export const consumeFaultBudget = (vector: StateVector, kind: BudgetKind): StateVector =>
  vector.with(FAULT_COUNTS_SLOT, (vector[FAULT_COUNTS_SLOT] as number) + 2 ** BUDGET_BIT_OFFSETS[kind])

export const isSameVector = (a: StateVector, b: StateVector): boolean =>
  a.length === b.length && a.every((number, i) => number === b[i])

/** Inserts a number into the sorted part of the vector that begins at `start`. */
export function insertIntoSortedSuffix(vector: number[], number: number, start: number): void {
  let index = vector.length
  for (; index > start && (vector[index - 1] as number) > number; index--) vector[index] = vector[index - 1] as number
  vector[index] = number
}

/**
 * The kinds of transition. `fire` fires one timer, and `watch` fires all failure detector timers. `act` runs the next
 * action from the scenario's list. `may` runs an extra action that may happen at any time. `start` runs the next
 * startup step.
 */
const TRANSITION_KINDS = [
  'deliver',
  'drop',
  'duplicate',
  'fire',
  'act',
  'may',
  'crash',
  'watch',
  'recover',
  'start',
] as const
export type TransitionKind = (typeof TRANSITION_KINDS)[number]

/** The maximum number of outcomes of one transition. */
const MAX_BRANCHES = 2 ** 20
const KIND_COUNT = TRANSITION_KINDS.length

/** Packs a transition's target, the index of its outcome and its kind into one integer, which may exceed 32 bits. */
export const encodeTransition = (kind: TransitionKind, branch: number, target: number): number =>
  (target * MAX_BRANCHES + branch) * KIND_COUNT + TRANSITION_KINDS.indexOf(kind)

export const decodeTransition = (event: number): { kind: TransitionKind; branch: number; target: number } => ({
  kind: TRANSITION_KINDS[event % KIND_COUNT] as TransitionKind,
  branch: Math.floor(event / KIND_COUNT) % MAX_BRANCHES,
  target: Math.floor(event / (KIND_COUNT * MAX_BRANCHES)),
})
