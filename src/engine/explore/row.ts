/**
 * The state of the world as a row of numbers: what users have heard, how much of the bounds is used up, who is cut off,
 * how far each part of the script is, the nodes, and what is between them in ascending order.
 */
export type Row = readonly number[]

/** Places in a row. From `PARTS` on stand the parts of the script, then the nodes, then the messages. */
export const [HISTORY, SPENT, CUT, PARTS] = [0, 1, 2, 3]

/** How much of each bound is used up, eight bits each. */
const SPENDS = { drop: 0, duplicate: 8, crash: 16, fire: 24 } as const
type Spend = keyof typeof SPENDS
export const MOST_SPENT = 255

export const spentOf = (row: Row, kind: Spend): number => ((row[SPENT] as number) >>> SPENDS[kind]) & MOST_SPENT

export const spend = (row: Row, kind: Spend): Row => row.with(SPENT, (row[SPENT] as number) + 2 ** SPENDS[kind])

/** Puts a number where it belongs among those from `start` on, which ascend. */
export function insert(row: number[], number: number, start: number): void {
  let place = row.length
  for (; place > start && (row[place - 1] as number) > number; place--) row[place] = row[place - 1] as number
  row[place] = number
}

/** What may happen to a state. `act` is the next action of a part of the script, `may` one that may come at any time. */
const KINDS = ['deliver', 'drop', 'duplicate', 'fire', 'act', 'may', 'crash', 'watch'] as const
export type Kind = (typeof KINDS)[number]

/** An event as one number: its kind in the lowest bits, then which of its outcomes, then what it happens to. */
const [KIND_BITS, BRANCH_BITS] = [3, 6]

export const eventNumber = (kind: Kind, branch: number, what: number): number =>
  ((what << (KIND_BITS + BRANCH_BITS)) | (branch << KIND_BITS) | KINDS.indexOf(kind)) >>> 0

export const readEvent = (event: number): { kind: Kind; branch: number; what: number } => ({
  kind: KINDS[event & (2 ** KIND_BITS - 1)] as Kind,
  branch: (event >>> KIND_BITS) & (2 ** BRANCH_BITS - 1),
  what: event >>> (KIND_BITS + BRANCH_BITS),
})
