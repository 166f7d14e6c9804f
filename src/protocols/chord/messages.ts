import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { MessageWithSequenceNumber, SequenceNumberState } from '../dht/duplicateSuppression.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtOperation } from '../dht/lookupResults.ts'
import type { PendingDhtRequest, StateWithPendingDhtRequests } from '../dht/pendingRequests.ts'
import type { ChordConfig } from './config.ts'

/** Whether a query follows successor pointers or fingers. */
export type ChordRoutingMethod = ChordConfig['routing']

/** The key-value pairs that one node stores. */
export type ChordKeyValueStore = Readonly<Record<DhtId, string>>

/** The state of a Chord node (CS162 slides 13 to 15, 29 and 30). `null` is the slides' nil. */
export interface ChordState extends StateWithPendingDhtRequests<PendingChordRequest>, SequenceNumberState {
  /** The next node on the ring, and the first entry of the successor list. Null while the node is not in a ring. */
  successor: DhtId | null
  predecessor: DhtId | null
  /** The rest of the successor list, nearest first. The array is frozen and is replaced as a whole. */
  backups: readonly DhtId[]
  /** finger[i] is the first node at or after n + 2^i. The table may be incomplete. The array is frozen. */
  fingers: readonly DhtId[]
  keys: Record<DhtId, string>
  /** Periodic fix_fingers refreshes one finger at a time. This is the index of the next one. */
  nextFinger?: number
  /** Whether the periodic maintenance timers are running. */
  periodic?: boolean
  /** The timeout timer of each user operation that is waiting for its result. */
  unanswered?: Record<OperationId, TimerId>
  /**
   * Other nodes' requests for this node's pointers. This node answers them only after its own stabilize has finished
   * (`corrected` variant).
   */
  deferred?: ChordRequestWithDeferredReply[]
}

export type PendingChordRequest = PendingDhtRequest & ChordRequestPurpose

export type ChordRequestPurpose =
  /**
   * The node has sent a query to the next hop and waits for a reply. `via` is the node that suggested this hop. `dead`
   * lists the nodes that have timed out, so that the lookup does not try them again.
   *
   * If a hop times out in an iterative lookup, the node asks `via` to suggest another hop. While it waits for that
   * suggestion, the request's receiver and `via` are the same node.
   */
  | {
      readonly for: 'hop'
      readonly query: ChordQuery
      readonly owner: boolean
      readonly via: DhtId
      readonly dead: readonly DhtId[]
    }
  /** `tries` is the number of dead successors that this stabilize has already encountered. */
  | { readonly for: 'stabilize'; readonly tries: number }
  /** Requests the successor list of a node that may be a closer successor (`corrected` variant). */
  | { readonly for: 'better' }
  | { readonly for: 'join' }
  /** A joining node requests its successor's list. If the request times out, the join fails (`paper` variant). */
  | { readonly for: 'takeOver' }
  /** Keys were sent to their owner. This node deletes them when the transfer is acknowledged. */
  | { readonly for: 'handOver'; readonly keys: ChordKeyValueStore }
  /** A leaving node has sent its keys. It stops when the transfer is acknowledged. */
  | { readonly for: 'leave'; readonly keys: ChordKeyValueStore }
  /**
   * Requests the successor's list. If stabilize sends this request after removing a dead successor, `tries` counts the
   * dead successors so far, and stabilize continues when the list arrives. Otherwise `tries` is absent.
   */
  | { readonly for: 'reconcile'; readonly tries?: number }
  | { readonly for: 'update' }
  | { readonly for: 'checkPredecessor' }
  /** Checks whether the predecessor is still alive before replacing it with `candidate` (`corrected` variant). */
  | { readonly for: 'rectify'; readonly candidate: DhtId }

/**
 * `isAwaited` marks the messages and timers of maintenance that a scenario action started. The next action waits until
 * they are handled. It does not wait for periodic maintenance, which never ends.
 */
interface Awaitable {
  readonly isAwaited?: boolean
}

/** A request for a node's state whose reply has been postponed. */
export interface ChordRequestWithDeferredReply extends Awaitable {
  readonly from: DhtId
  readonly about: 'predecessor' | 'successors' | 'join'
  readonly request?: number
}

/** A request that is routed from node to node until it reaches a key's owner. */
export interface ChordQuery {
  /** Users start `lookup`, `put` and `get`. The nodes start `finger` and `join` queries to maintain the ring. */
  readonly do: 'lookup' | 'put' | 'get' | 'finger' | 'join'
  readonly key: DhtId
  /** The value to store. Present only in a put. */
  readonly value?: string
  /** The node where the query started, which receives the answer. */
  readonly origin: DhtId
  /** The user's operation, or 0 for an internal query. */
  readonly operation: OperationId
  /** The nodes visited so far, starting with `origin`. At most `MAX_QUERY_PATH_LENGTH` nodes are kept. */
  readonly path: readonly DhtId[]
  /** The number of visited nodes that did not fit in `path`. */
  readonly skipped?: number
  /** The index of the finger that this query looks up. */
  readonly finger?: number
  /** Whether this finger lookup is part of rebuilding the whole finger table. */
  readonly pass?: boolean
  /** Overrides the scenario's routing mode for this query. */
  readonly routing?: ChordRoutingMethod
  /** The number of timeouts at earlier nodes on the path. */
  readonly timeouts?: number
  /** The number of timeouts at the node that holds the query now. */
  readonly lastTimeouts?: number
}

/** Longer paths are truncated, so that a query that visits a million nodes does not carry all of them. */
export const MAX_QUERY_PATH_LENGTH = 1024

interface MessageHeader extends MessageWithSequenceNumber, Awaitable {
  /** The number that links a reply to its request. Both carry it, but only if the sender waits for the reply. */
  readonly request?: number
}

export type ChordMessage = MessageBody & MessageHeader
export type ChordMessageOf<Kind extends ChordMessage['kind']> = Extract<ChordMessage, { kind: Kind }>
export type ChordAnswerMessage = ChordMessageOf<'answer'>

type MessageBody =
  | { readonly kind: 'join'; readonly node: DhtId }
  /**
   * The reply to a join request, with the joining node's successor. In the `corrected` variant, it also carries the
   * joining node's predecessor and the rest of the successor list.
   */
  | {
      readonly kind: 'joined'
      readonly successor: DhtId
      readonly backups?: readonly DhtId[]
      readonly predecessor?: DhtId
    }
  /** Asks a successor for its predecessor. This is the line `x = succ.pred` of stabilize. */
  | { readonly kind: 'askPredecessor' }
  /** `successors` is the successor list of the replying node (slide 30). */
  | {
      readonly kind: 'predecessor'
      readonly predecessor: DhtId | null
      readonly successors?: readonly DhtId[]
    }
  | { readonly kind: 'notify'; readonly node: DhtId }
  | { readonly kind: 'askSuccessors' }
  | { readonly kind: 'successors'; readonly successors: readonly DhtId[] }
  /** Checks whether the receiver is alive. */
  | { readonly kind: 'ping' }
  /** Confirms that the sender is alive and has received a request. */
  | { readonly kind: 'ack' }
  /** Confirms that the sender is alive, but will reply later (`corrected` variant). */
  | { readonly kind: 'wait' }
  /** Transfers keys to their new owner. */
  | { readonly kind: 'transfer'; readonly keys: ChordKeyValueStore }
  /** Sends replicas of keys from their owner to one of its successors. */
  | { readonly kind: 'replicate'; readonly keys: ChordKeyValueStore }
  /** Tells a node to delete its replicas, because it is now too far from the keys' owner. */
  | { readonly kind: 'release'; readonly keys: readonly DhtId[] }
  /** A forwarded query. `owner` is true if the sender has determined that the receiver owns the key. */
  | { readonly kind: 'query'; readonly query: ChordQuery; readonly owner: boolean }
  /** Iterative lookup: requests the next hop. `dead` lists the nodes that have timed out. */
  | { readonly kind: 'ask'; readonly query: ChordQuery; readonly dead: readonly DhtId[] }
  | { readonly kind: 'next'; readonly query: ChordQuery; readonly next: DhtId; readonly owner: boolean }
  | { readonly kind: 'answer'; readonly query: ChordQuery; readonly owner: DhtId; readonly value: string | null }
  /** Reports that no next hop is left for a query. `request` is set if this is the reply to an `ask`. */
  | { readonly kind: 'failed'; readonly query: ChordQuery }
  /**
   * Announces that `node` is leaving. Its successor takes over `keys`. Its predecessor takes over its successor list.
   */
  | {
      readonly kind: 'leaving'
      readonly node: DhtId
      readonly predecessor: DhtId | null
      readonly successor: DhtId | null
      readonly backups?: readonly DhtId[]
      readonly keys: ChordKeyValueStore
    }

/** The procedures with which a node checks and repairs its pointers. An action or a timer can start them. */
export const CHORD_MAINTENANCE_PROCEDURES = [
  'stabilize',
  'reconcile',
  'update',
  'fixFingers',
  'checkPredecessor',
] as const
export type ChordMaintenanceProcedure = (typeof CHORD_MAINTENANCE_PROCEDURES)[number]

export type ChordTimer = TimerBody & Awaitable

type TimerBody =
  | { readonly kind: 'timeout'; readonly request: number }
  /**
   * The receiver of a request replied with `wait`, so the sender extended its timeout. This timer marks the end of the
   * extra time.
   */
  | { readonly kind: 'patience'; readonly request: number }
  /** A user's operation has timed out. */
  | { readonly kind: 'unanswered'; readonly operation: OperationId }
  /** A periodic maintenance procedure is due. */
  | { readonly kind: 'stabilize' | 'fixFingers' | 'checkPredecessor' }

export type ChordCommand =
  | { readonly do: 'create' }
  | { readonly do: 'join'; readonly via: DhtId }
  | { readonly do: ChordMaintenanceProcedure }
  /** Starts periodic maintenance. */
  | { readonly do: 'start' }
  | { readonly do: 'leave' }
  | { readonly do: 'lookup'; readonly key: DhtId; readonly routing?: ChordRoutingMethod }
  | { readonly do: 'get'; readonly key: DhtId }
  | { readonly do: 'put'; readonly key: DhtId; readonly value: string }

/** A lookup, get or put that a user has started, as it appears in the run's list of operations. */
export interface ChordOperation extends DhtOperation {
  /** Set if the user chose a routing mode for this lookup. */
  readonly routing?: ChordRoutingMethod
}

/** Returns the label that is drawn on a message while it travels between nodes. */
export function formatChordMessageLabel(message: ChordMessage): string {
  switch (message.kind) {
    case 'join':
    case 'notify':
    case 'leaving':
      return `${formatShortChordMessageLabel(message)}(${message.node})`
    case 'joined':
      return `succ = ${message.successor}`
    case 'askPredecessor':
      return 'pred?'
    case 'predecessor':
      return `pred = ${message.predecessor ?? 'nil'}${listLabel(message.successors)}`
    case 'askSuccessors':
      return 'successors?'
    case 'successors':
      return `successors ${formatNodeIds(message.successors)}`
    case 'ping':
    case 'ack':
    case 'wait':
      return message.kind
    case 'transfer':
      return formatKeysForMessageLabel(message.keys)
    case 'replicate':
      return `replicate ${Object.keys(message.keys).slice(0, 3).join(', ')}`
    case 'release':
      return `release ${message.keys.slice(0, 3).join(', ')}`
    case 'query':
      return formatChordQueryLabel(message.query)
    case 'ask':
      return `next(${message.query.key})?`
    case 'next':
      return `next = ${message.next}`
    case 'answer':
      return answerLabel(message)
    case 'failed':
      return `no route to ${message.query.key}`
  }
}

/** Returns a shorter label for a message that is drawn in little space, such as "notify" instead of "notify(50)". */
export function formatShortChordMessageLabel(message: ChordMessage): string {
  switch (message.kind) {
    case 'join':
    case 'notify':
      return message.kind
    case 'leaving':
      return 'leave'
    case 'query':
      return procedureName(message.query)
    default:
      return formatChordMessageLabel(message)
  }
}

const procedureName = (query: Pick<ChordQuery, 'do'>): string => (query.do === 'finger' ? 'find_successor' : query.do)

/** Formats the successor list in a reply to stabilize (slide 30): ", list 20, 32". */
function listLabel(successors: readonly DhtId[] | undefined): string {
  if (successors === undefined || successors.length === 0) return ''
  return `, list ${successors.slice(0, 2).join(', ')}${successors.length > 2 ? ' …' : ''}`
}

export function formatChordQueryLabel(query: Pick<ChordQuery, 'do' | 'key'>): string {
  return `${procedureName(query)}(${query.key})`
}

function answerLabel({ query, owner, value }: ChordAnswerMessage): string {
  if (query.do === 'get') return value ?? 'NIL'
  if (query.do === 'finger') return `succ = ${owner}`
  return query.do === 'put' ? 'stored' : `owner = ${owner}`
}

/** Formats at most three identifiers: "15, 20, 32". */
export function formatNodeIds(ids: readonly DhtId[]): string {
  return `${ids.slice(0, 3).join(', ')}${ids.length > 3 ? ' …' : ''}`
}

/** Formats at most three keys for a label: "keys 46, 48". */
export function formatKeysForMessageLabel(keys: ChordKeyValueStore): string {
  const all = Object.keys(keys)
  const shown = all.slice(0, 3).join(', ')
  return `${all.length === 1 ? 'key' : 'keys'} ${shown}${all.length > 3 ? ` and ${all.length - 3} more` : ''}`
}
