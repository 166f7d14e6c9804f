// A node knows only what it has been told. A lab describes that knowledge as data, and one card draws it.
import type { Address } from '../engine/kernel/role.ts'
import { type Microseconds, secondsToMicroseconds } from '../engine/kernel/time.ts'
import type { Frame } from '../engine/record/frame.ts'

/** A node's wait for a reply or for a heartbeat. */
export interface BeliefTimeout {
  /** The time from which the timeout counts. The bar is empty until then. */
  readonly start_us: Microseconds
  /** The time at which the node stops waiting, unless a message arrives first. */
  readonly due_us: Microseconds
  /** The arrival times of the latest heartbeats. Undefined if the node waits for a reply. */
  readonly heartbeats_us?: readonly Microseconds[] | undefined
}

/** One row of the card. Only its methods get the frame, so `believed` cannot depend on another node. */
export interface Belief<State = unknown> {
  /** The thing that the belief is about, such as "w3" or "Successor". It is unique in its table. */
  readonly subject: string
  /** The node that the subject names. The card highlights the row while that node is selected. */
  readonly node?: Address | undefined
  /** A short phrase, such as "alive, runs map task 2". */
  readonly believed: string
  /** Returns the truth if the belief is wrong, such as "crashed, output lost". */
  findTruth?(frame: Frame<State>): string | undefined
  /** Returns the event that will correct a wrong belief, such as "the timeout" or "the next stabilize()". */
  findCorrection?(frame: Frame<State>): string | undefined
  findTimeout?(frame: Frame<State>): BeliefTimeout | undefined
}

export interface BeliefTable<Row> {
  /** The column titles. A table without the third title has no timeouts. */
  readonly titles: readonly [subject: string, belief: string, timeout?: string]
  readonly rows: readonly Row[]
}

export interface NodeBeliefs<Row> {
  /** The node as a sentence names it, such as "the master" or "node 21". */
  readonly name: string
  readonly tables: readonly BeliefTable<Row>[]
}

/** The beliefs of a lab's nodes. */
export interface BeliefSource<State = unknown, Config = unknown> {
  /** Reads a node's beliefs from its own state. Returns undefined for a kind of node that has no card. */
  listBeliefs(state: State, self: Address, config: Config): NodeBeliefs<Belief<State>> | undefined
  /** Returns the node whose card is shown unless the user has selected another, such as the master. */
  findMainNode(frame: Frame<State>): Address | undefined
  /** Whether a view of the figure takes the card's place. */
  isReplaced?(toggles: Readonly<Record<string, boolean>>, config: Config): boolean
}

/** A belief that has been compared with a frame. */
export interface CheckedBelief extends Pick<Belief, 'subject' | 'node' | 'believed'> {
  /** Undefined if the belief is right. */
  readonly truth: string | undefined
  readonly correction: string | undefined
  readonly timeout: BeliefTimeout | undefined
}

export function readBeliefs<State>(source: BeliefSource<State>, frame: Frame<State>, node: Address | undefined) {
  const state = node === undefined ? undefined : frame.state(node)
  return node === undefined || state === undefined ? undefined : source.listBeliefs(state, node, frame.config)
}

function checkBelief<State>(belief: Belief<State>, frame: Frame<State>): CheckedBelief {
  const { subject, node, believed } = belief
  const truth = belief.findTruth?.(frame)
  const correction = truth === undefined ? undefined : belief.findCorrection?.(frame)
  return { subject, node, believed, truth, correction, timeout: belief.findTimeout?.(frame) }
}

/** Compares a node's beliefs with the whole frame. Returns undefined if the node has no card. */
export function checkBeliefs<State>(
  source: BeliefSource<State>,
  frame: Frame<State>,
  node: Address | undefined,
): NodeBeliefs<CheckedBelief> | undefined {
  const beliefs = readBeliefs(source, frame, node)
  const tables = beliefs?.tables.map(({ titles, rows }) => ({
    titles,
    rows: rows.map((row) => checkBelief(row, frame)),
  }))
  return beliefs && tables && { name: beliefs.name, tables: tables.filter(({ rows }) => rows.length > 0) }
}

/** Returns the selected node if it has a card, and otherwise the lab's main node. */
export const findNodeOfCard = <State>(
  source: BeliefSource<State>,
  frame: Frame<State>,
  chosen: Address | undefined,
): Address | undefined => (readBeliefs(source, frame, chosen) ? chosen : source.findMainNode(frame))

/**
 * Returns the timeout of a node that looks for silent nodes only once per heartbeat interval, and so waits up to two
 * intervals longer than its setting says. The bar has the length of the setting, and ends at the check that gives up.
 */
export const createHeartbeatTimeout = (
  timeout_s: number,
  due_us: Microseconds,
  heartbeats_us: readonly Microseconds[],
): BeliefTimeout => ({ start_us: due_us - secondsToMicroseconds(timeout_s), due_us, heartbeats_us })
