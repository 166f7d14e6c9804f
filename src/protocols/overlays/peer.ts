import type { Context, OperationId } from '../../engine/kernel/role.ts'
import type { Question } from '../dht/answers.ts'
import type { SequenceState } from '../dht/duplicateSuppression.ts'
import type { Id } from '../dht/identifiers.ts'
import { beginWait, type Requester, type Timeout, type Wait } from '../dht/requests.ts'
import type { Rules } from './rules.ts'

/** A stored value. The number of its put stands for the time of it: of two values the later one stays. */
export interface Item {
  readonly value: string
  readonly version: number
}

/** What is sought. `join`, `move` (a key goes to its owner), `republish` and `refresh` are the overlay's own. */
export interface Errand {
  readonly do: Question['do'] | 'join' | 'move' | 'republish' | 'refresh'
  readonly key: Id
  readonly item?: Item
  /** Where a user waits for it. */
  readonly operation?: OperationId
}

/** An errand on its way from node to node. */
export interface Query {
  readonly errand: Errand
  readonly origin: Id
  /** The request by which the origin waits for the answer. */
  readonly request: number
  /** The nodes that have passed it on. A node that joins is none of them. */
  readonly path: readonly Id[]
  /** The nodes to pass over: they did not take it. */
  readonly dead: readonly Id[]
}

/** What a request is made for. */
export type Purpose =
  | { readonly for: 'answer'; readonly errand: Errand }
  /** `query`: as it came here, so that it can go another way. */
  | { readonly for: 'hop'; readonly query: Query }
  | { readonly for: 'probe' | 'takeover' | 'turn' }
  | { readonly for: 'multicast'; readonly newcomer: Id }
  /** `read`: the value that another node has answered with meanwhile. */
  | { readonly for: 'find' | 'store'; readonly search: number; readonly read?: string }

export type Waiting = Wait & Purpose

/**
 * What a node of any overlay keeps. Every list and record of a state is frozen and replaced as a whole: messages may hold
 * it, and what has changed is told by its reference.
 */
export interface Peer extends Requester<Waiting>, SequenceState {
  readonly rules: Rules
  /** False until its join is answered. */
  isMember: boolean
  keys: Readonly<Record<Id, Item>>
  /** What it remembers while it joins or repairs; a crash ends that. */
  upkeep?: unknown
  /** Work of its own that waits for several answers; a crash ends that, too. */
  underWay?: readonly unknown[]
}

export const NONE: readonly never[] = Object.freeze([])

export const newPeer = (rules: Rules): Pick<Peer, 'rules' | 'isMember' | 'keys'> => ({
  rules,
  isMember: false,
  keys: Object.freeze({}),
})

/** Starts to wait for `to`, as long as so many `timeouts`; returns the number of the request. */
export function expect(n: Peer, to: Id, purpose: Purpose, ctx: Context<never, Timeout>, timeouts = 1): number {
  return beginWait(n, to, purpose, timeouts * n.rules.timeout_us, 'foreground', ctx)
}

export const waitsFor = (n: Peer, purpose: Purpose['for']): boolean =>
  n.waiting?.some((one) => one.for === purpose) === true

/** A node that has lost its timers waits for nothing. */
export function forgetWork(n: Peer): void {
  delete n.waiting
  delete n.upkeep
  delete n.underWay
}

export const storedKeys = (n: Peer): Id[] => Object.keys(n.keys).map(Number)

/** Returns whether that was news. */
export function store(n: Peer, key: Id, item: Item): boolean {
  if ((n.keys[key]?.version ?? -1) >= item.version) return false
  n.keys = Object.freeze({ ...n.keys, [key]: item })
  return true
}

/** Drops a key that others have now, unless a later value has come since. Returns whether it did. */
export function release(n: Peer, { key, item }: Errand): boolean {
  const { [key]: held, ...others } = n.keys
  if (held?.version !== item?.version) return false
  n.keys = Object.freeze(others)
  return true
}
