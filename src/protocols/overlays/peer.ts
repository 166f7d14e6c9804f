import type { HandlerContext, OperationId } from '../../engine/kernel/role.ts'
import type { SequenceNumberState } from '../dht/duplicateSuppression.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtOperation } from '../dht/lookupResults.ts'
import {
  beginDhtRequest,
  type DhtRequestTimeout,
  type PendingDhtRequest,
  type StateWithPendingDhtRequests,
} from '../dht/pendingRequests.ts'
import type { OverlaySettings } from './settings.ts'

/** A stored value. `version` is the number of its put operation and serves as a timestamp: the higher version wins. */
export interface OverlayStoredValue {
  readonly value: string
  readonly version: number
}

/**
 * An operation on a key. Users start `lookup`, `get` and `put`. The overlay itself starts `join`, `move` (transfer a
 * key to its owner), `republish` and `refresh`.
 */
export interface OverlayKeyOperation {
  readonly do: DhtOperation['do'] | 'join' | 'move' | 'republish' | 'refresh'
  readonly key: DhtId
  readonly item?: OverlayStoredValue
  /** The id of the user's operation. Absent if the overlay started this operation itself. */
  readonly operation?: OperationId
}

/**
 * A key operation, such as a lookup or a join, that is being forwarded from node to node. `errand` is the operation.
 */
export interface ForwardedOverlayQuery {
  readonly errand: OverlayKeyOperation
  readonly origin: DhtId
  /** The number of the origin's request. The final answer carries this number back to the origin. */
  readonly request: number
  /** The nodes that have forwarded the query. A joining node is not included. */
  readonly path: readonly DhtId[]
  /** The nodes to skip, because they did not acknowledge the query. */
  readonly dead: readonly DhtId[]
}

/** The reason why a node is waiting for a reply or a timeout. */
type OverlayRequestPurpose =
  | { readonly for: 'answer'; readonly errand: OverlayKeyOperation }
  /** `query` is the query as this node received it, so that the node can retry with another next hop. */
  | { readonly for: 'hop'; readonly query: ForwardedOverlayQuery }
  | { readonly for: 'probe' | 'takeover' | 'turn' }
  | { readonly for: 'multicast'; readonly newcomer: DhtId }
  /**
   * A request of a Kademlia lookup. `search` is the lookup's number. `read` holds the value if another node has already
   * returned it.
   */
  | { readonly for: 'find' | 'store'; readonly search: number; readonly read?: string }

export type PendingOverlayRequest = PendingDhtRequest & OverlayRequestPurpose

/**
 * The state that nodes of all overlays have. Every array and record in a state is frozen and replaced as a whole, so
 * messages can share it and changes can be detected by reference.
 */
export interface OverlayNodeState extends StateWithPendingDhtRequests<PendingOverlayRequest>, SequenceNumberState {
  readonly rules: OverlaySettings
  /** False until the node has received a reply to its join request. */
  isMember: boolean
  keys: Readonly<Record<DhtId, OverlayStoredValue>>
  /** The progress of a running join or repair. Each overlay has its own type for it. A crash clears this field. */
  upkeep?: unknown
  /** The node's running lookups (Kademlia) or multicasts (Tapestry). A crash clears this field. */
  underWay?: readonly unknown[]
}

export const EMPTY_LIST: readonly never[] = Object.freeze([])

export const createEmptyOverlayNodeState = (
  rules: OverlaySettings,
): Pick<OverlayNodeState, 'rules' | 'isMember' | 'keys'> => ({
  rules,
  isMember: false,
  keys: Object.freeze({}),
})

/** Starts waiting for a reply from `to`, for `timeouts` times the normal timeout. Returns the request number. */
export function startOverlayRequestTimeout(
  n: OverlayNodeState,
  to: DhtId,
  purpose: OverlayRequestPurpose,
  ctx: HandlerContext<never, DhtRequestTimeout, never>,
  timeouts = 1,
): number {
  return beginDhtRequest(n, to, purpose, timeouts * n.rules.timeout_us, 'foreground', ctx)
}

export const hasPendingRequestFor = (n: OverlayNodeState, purpose: OverlayRequestPurpose['for']): boolean =>
  n.waiting?.some((item) => item.for === purpose) === true

/** Clears all pending requests and operations, for a node that has lost its timers. */
export function clearPendingOverlayWork(n: OverlayNodeState): void {
  delete n.waiting
  delete n.upkeep
  delete n.underWay
}

export const getKeysStoredOnOverlayNode = (n: OverlayNodeState): DhtId[] => Object.keys(n.keys).map(Number)

/** Stores a value unless the node has the same or a newer version. Returns whether the value was stored. */
export function storeOverlayKey(n: OverlayNodeState, key: DhtId, item: OverlayStoredValue): boolean {
  if ((n.keys[key]?.version ?? -1) >= item.version) return false
  n.keys = Object.freeze({ ...n.keys, [key]: item })
  return true
}

/**
 * Deletes a key after other nodes have stored it, unless a newer value has arrived since. Returns whether the key was
 * deleted.
 */
export function deleteKeyAfterTransfer(n: OverlayNodeState, { key, item }: OverlayKeyOperation): boolean {
  const { [key]: current, ...others } = n.keys
  if (current?.version !== item?.version) return false
  n.keys = Object.freeze(others)
  return true
}
