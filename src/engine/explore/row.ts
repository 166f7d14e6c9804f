/**
 * A global state of the model checker as an array of integers. In order, it holds the operation history, the used fault
 * budget, the network partition, the progress of each script sequence, the nodes, and the messages in flight (sorted).
 */
export type Row = readonly number[]

/**
 * Indices in a state vector. The script sequences start at `FIRST_SCRIPT_SLOT`, followed by the nodes and then the
 * messages.
 */
export const [HISTORY, SPENT, CUT, PARTS] = [0, 1, 2, 3]

/** The budget slot holds an 8-bit counter for each bound, at these bit offsets. */
const SPENDS = { drop: 0, duplicate: 8, crash: 16, fire: 24 } as const
type Spend = keyof typeof SPENDS
export const MOST_SPENT = 255

export const spentOf = (row: Row, kind: Spend): number => ((row[SPENT] as number) >>> SPENDS[kind]) & MOST_SPENT

export const spend = (row: Row, kind: Spend): Row => row.with(SPENT, (row[SPENT] as number) + 2 ** SPENDS[kind])

/** Inserts a number into the sorted part of the vector that begins at `start`. */
export function insert(row: number[], number: number, start: number): void {
  let place = row.length
  for (; place > start && (row[place - 1] as number) > number; place--) row[place] = row[place - 1] as number
  row[place] = number
}

/** `act` is the next action of a script sequence. `may` is an unscripted action that may happen at any time. */
const KINDS = ['deliver', 'drop', 'duplicate', 'fire', 'act', 'may', 'crash', 'watch'] as const
export type Kind = (typeof KINDS)[number]

/**
 * A transition is packed into one number: its kind in the lowest bits, then the index of its outcome, then its target.
 */
const [KIND_BITS, BRANCH_BITS] = [3, 6]

export const eventNumber = (kind: Kind, branch: number, what: number): number =>
  ((what << (KIND_BITS + BRANCH_BITS)) | (branch << KIND_BITS) | KINDS.indexOf(kind)) >>> 0

export const readEvent = (event: number): { kind: Kind; branch: number; what: number } => ({
  kind: KINDS[event & (2 ** KIND_BITS - 1)] as Kind,
  branch: (event >>> KIND_BITS) & (2 ** BRANCH_BITS - 1),
  what: event >>> (KIND_BITS + BRANCH_BITS),
})
