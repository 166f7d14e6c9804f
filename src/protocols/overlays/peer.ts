import type { HandlerContext, OperationId } from '../../engine/kernel/role.ts'
import type { Question } from '../dht/answers.ts'
import type { SequenceState } from '../dht/duplicateSuppression.ts'
import type { Id } from '../dht/identifiers.ts'
import { beginWait, type Requester, type Timeout, type Wait } from '../dht/requests.ts'
import type { Rules } from './rules.ts'

/** A stored value. `version` is the number of its put operation and serves as a timestamp: the higher version wins. */
export interface Item {
  readonly value: string
  readonly version: number
}

/**
 * An operation on a key. Users start `lookup`, `get` and `put`. The overlay itself starts `join`, `move` (transfer a
 * key to its owner), `republish` and `refresh`.
 */
export interface Errand {
  readonly do: Question['do'] | 'join' | 'move' | 'republish' | 'refresh'
  readonly key: Id
  readonly item?: Item
  /** Set if a user is waiting for the result. */
  readonly operation?: OperationId
}

/** A task that is being forwarded from node to node. */
export interface Query {
  readonly errand: Errand
  readonly origin: Id
  /** The request number under which the origin waits for the answer. */
  readonly request: number
  /** The nodes that have forwarded the query. A joining node is not included. */
  readonly path: readonly Id[]
  /** The nodes to skip, because they did not acknowledge the query. */
  readonly dead: readonly Id[]
}

/** The reason why a node is waiting for a reply or a timeout. */
export type Purpose =
  | { readonly for: 'answer'; readonly errand: Errand }
  /** `query` is the query as this node received it, so that the node can retry with another next hop. */
  | { readonly for: 'hop'; readonly query: Query }
  | { readonly for: 'probe' | 'takeover' | 'turn' }
  | { readonly for: 'multicast'; readonly newcomer: Id }
  /** `read` is set if another node has already returned the value. */
  | { readonly for: 'find' | 'store'; readonly search: number; readonly read?: string }

export type Waiting = Wait & Purpose

/**
 * The state that nodes of all overlays have. Every array and record in a state is frozen and replaced as a whole, so
 * messages can share it and changes can be detected by reference.
 */
export interface Peer extends Requester<Waiting>, SequenceState {
  readonly rules: Rules
  /** False until its join is answered. */
  isMember: boolean
  keys: Readonly<Record<Id, Item>>
  /** The progress of a join or a repair. Lost in a crash. */
  upkeep?: unknown
  /** The node's own operations that are waiting for several replies. Lost in a crash. */
  underWay?: readonly unknown[]
}

export const NONE: readonly never[] = Object.freeze([])

export const newPeer = (rules: Rules): Pick<Peer, 'rules' | 'isMember' | 'keys'> => ({
  rules,
  isMember: false,
  keys: Object.freeze({}),
})

/** Starts waiting for a reply from `to`, for `timeouts` times the normal timeout. Returns the request number. */
export function expect(n: Peer, to: Id, purpose: Purpose, ctx: HandlerContext<never, Timeout>, timeouts = 1): number {
  return beginWait(n, to, purpose, timeouts * n.rules.timeout_us, 'foreground', ctx)
}

export const waitsFor = (n: Peer, purpose: Purpose['for']): boolean =>
  n.waiting?.some((one) => one.for === purpose) === true

/** Clears all pending requests and operations, for a node that has lost its timers. */
export function forgetWork(n: Peer): void {
  delete n.waiting
  delete n.upkeep
  delete n.underWay
}

export const storedKeys = (n: Peer): Id[] => Object.keys(n.keys).map(Number)

/** Stores a value unless the node has the same or a newer version. Returns whether the value was stored. */
export function store(n: Peer, key: Id, item: Item): boolean {
  if ((n.keys[key]?.version ?? -1) >= item.version) return false
  n.keys = Object.freeze({ ...n.keys, [key]: item })
  return true
}

/**
 * Deletes a key after other nodes have stored it, unless a newer value has arrived since. Returns whether the key was
 * deleted.
 */
export function release(n: Peer, { key, item }: Errand): boolean {
  const { [key]: held, ...others } = n.keys
  if (held?.version !== item?.version) return false
  n.keys = Object.freeze(others)
  return true
}
