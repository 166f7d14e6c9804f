import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { Question } from '../dht/answers.ts'
import type { Sequenced, SequenceState } from '../dht/duplicateSuppression.ts'
import type { Id } from '../dht/identifiers.ts'
import type { Requester, Wait } from '../dht/requests.ts'
import type { ChordConfig } from './config.ts'

/** Whether a query follows successor pointers or fingers. */
export type Routing = ChordConfig['routing']

/** The key-value pairs that one node stores. */
export type Store = Readonly<Record<Id, string>>

/** The state of a Chord node (CS162 slides 13 to 15, 29 and 30). `null` is the slides' nil. */
export interface ChordState extends Requester<Waiting>, SequenceState {
  /** The head of the successor list; `null` while the node is not in a ring. */
  successor: Id | null
  predecessor: Id | null
  /** The rest of the successor list, nearest first. The array is frozen and is replaced as a whole. */
  backups: readonly Id[]
  /** finger[i] is the first node at or after n + 2^i. The table may be incomplete. The array is frozen. */
  fingers: readonly Id[]
  keys: Record<Id, string>
  /** The index of the finger that periodic fix_fingers refreshes next. */
  nextFinger?: number
  /** Whether the periodic maintenance timers are running. */
  periodic?: boolean
  /** The timeout timer of each user operation that is waiting for its result. */
  unanswered?: Record<OperationId, TimerId>
  /** Requests for this node's state that wait until its own request is answered (`corrected` variant). */
  deferred?: Deferred[]
}

export type Waiting = Wait & Request

export type Request =
  /**
   * A query was sent to `to`, the hop that `via` suggested. `to` equals `via` when that node is asked for another
   * suggestion. `dead` lists the nodes that timed out and could be suggested again.
   */
  | {
      readonly for: 'hop'
      readonly query: Query
      readonly owner: boolean
      readonly via: Id
      readonly dead: readonly Id[]
    }
  /** `tries` is the number of dead successors that this stabilize has already encountered. */
  | { readonly for: 'stabilize'; readonly tries: number }
  /** Requests the successor list of a node that may be a closer successor (`corrected` variant). */
  | { readonly for: 'better' }
  | { readonly for: 'join' }
  /** A joining node requests its successor's list. If the request times out, the join fails (`paper` variant). */
  | { readonly for: 'takeOver' }
  /** Keys were sent to their owner. This node deletes them when the transfer is acknowledged. */
  | { readonly for: 'handOver'; readonly keys: Store }
  /** A leaving node has sent its keys. It stops when the transfer is acknowledged. */
  | { readonly for: 'leave'; readonly keys: Store }
  /** `tries` is set if stabilize removed a dead successor and continues after it gets the next successor's list. */
  | { readonly for: 'reconcile'; readonly tries?: number }
  | { readonly for: 'update' }
  | { readonly for: 'checkPredecessor' }
  /** Checks whether the predecessor is still alive before replacing it with `candidate` (`corrected` variant). */
  | { readonly for: 'rectify'; readonly candidate: Id }

/**
 * Marks everything that a maintenance action causes in a run with periodic maintenance, so that the script waits for
 * it.
 */
interface Awaitable {
  readonly isAwaited?: boolean
}

/** A request for a node's state whose reply has been postponed. */
export interface Deferred extends Awaitable {
  readonly from: Id
  readonly about: 'predecessor' | 'successors' | 'join'
  readonly request?: number
}

/** A request that is routed from node to node until it reaches a key's owner. */
export interface Query {
  /** `finger` and `join` are internal to the protocol. Users start the other kinds. */
  readonly do: 'lookup' | 'put' | 'get' | 'finger' | 'join'
  readonly key: Id
  /** The value of a put. */
  readonly value?: string
  /** The node where the query started, which receives the answer. */
  readonly origin: Id
  /** The user's operation, or 0 for an internal query. */
  readonly operation: OperationId
  /** The nodes visited so far, starting with `origin`. At most `MAX_QUERY_PATH_LENGTH` nodes are kept. */
  readonly path: readonly Id[]
  /** The number of visited nodes that are omitted from `path`. */
  readonly skipped?: number
  /** The index of the finger that is being looked up, and whether the whole table is being rebuilt. */
  readonly finger?: number
  readonly pass?: boolean
  /** Overrides the scenario's routing mode for this query. */
  readonly routing?: Routing
  /** The number of timeouts before the query reached the current node, and the number at the current node. */
  readonly timeouts?: number
  readonly lastTimeouts?: number
}

/** Longer paths are truncated, so that a query that visits a million nodes does not carry all of them. */
export const PATH_LIMIT = 1024

/** The request number, which is present if the sender waits for a reply. */
interface Numbered {
  readonly request?: number
}

export type ChordMessage = MessageBody & Sequenced & Awaitable

type MessageBody =
  | { readonly kind: 'join'; readonly node: Id }
  /**
   * The reply to a join, with the joining node's successor. The `corrected` variant also sends the predecessor and its
   * whole list.
   */
  | {
      readonly kind: 'joined'
      readonly successor: Id
      readonly backups?: readonly Id[]
      readonly predecessor?: Id
    }
  /** Asks a successor for its predecessor: the right-hand side of `x = succ.pred`. */
  | ({ readonly kind: 'askPredecessor' } & Numbered)
  /** `successors` is the successor list of the replying node (slide 30). */
  | ({
      readonly kind: 'predecessor'
      readonly predecessor: Id | null
      readonly successors?: readonly Id[]
    } & Numbered)
  | { readonly kind: 'notify'; readonly node: Id }
  | ({ readonly kind: 'askSuccessors' } & Numbered)
  | ({ readonly kind: 'successors'; readonly successors: readonly Id[] } & Numbered)
  /** Checks whether the receiver is alive. */
  | ({ readonly kind: 'ping' } & Numbered)
  /** Confirms that the sender is alive and has received a request. */
  | ({ readonly kind: 'ack' } & Numbered)
  /** Confirms that the sender is alive, but will reply later (`corrected` variant). */
  | ({ readonly kind: 'wait' } & Numbered)
  /** Transfers keys to their new owner. */
  | ({ readonly kind: 'transfer'; readonly keys: Store } & Numbered)
  /** Sends replicas of keys from their owner to one of its successors. */
  | { readonly kind: 'replicate'; readonly keys: Store }
  /** Tells a node to delete its replicas, because it is now too far from the keys' owner. */
  | { readonly kind: 'release'; readonly keys: readonly Id[] }
  /** A forwarded query. `owner` is true if the sender has determined that the receiver owns the key. */
  | ({ readonly kind: 'query'; readonly query: Query; readonly owner: boolean } & Numbered)
  /** Iterative lookup: requests the next hop. `dead` lists the nodes that have timed out. */
  | ({ readonly kind: 'ask'; readonly query: Query; readonly dead: readonly Id[] } & Numbered)
  | ({ readonly kind: 'next'; readonly query: Query; readonly next: Id; readonly owner: boolean } & Numbered)
  | { readonly kind: 'answer'; readonly query: Query; readonly owner: Id; readonly value: string | null }
  /** Reports that no next hop is left for a query. `request` is set if this is the reply to an `ask`. */
  | ({ readonly kind: 'failed'; readonly query: Query } & Numbered)
  /** Announces a departure. The successor receives the node's keys, and the predecessor receives its successors. */
  | ({
      readonly kind: 'leaving'
      readonly node: Id
      readonly predecessor: Id | null
      readonly successor: Id | null
      readonly backups?: readonly Id[]
      readonly keys: Store
    } & Numbered)

/** The maintenance procedures that an action or a timer can start. */
export const MAINTENANCE = ['stabilize', 'reconcile', 'update', 'fixFingers', 'checkPredecessor'] as const
export type Maintenance = (typeof MAINTENANCE)[number]

export type ChordTimer = TimerBody & Awaitable

type TimerBody =
  | { readonly kind: 'timeout'; readonly request: number }
  /** The extended timeout after a `wait` reply has expired. */
  | { readonly kind: 'patience'; readonly request: number }
  /** A user's operation has timed out. */
  | { readonly kind: 'unanswered'; readonly operation: OperationId }
  /** A periodic maintenance procedure is due. */
  | { readonly kind: 'stabilize' | 'fixFingers' | 'checkPredecessor' }

export type ChordCommand =
  | { readonly do: 'create' }
  | { readonly do: 'join'; readonly via: Id }
  | { readonly do: Maintenance }
  /** Starts periodic maintenance. */
  | { readonly do: 'start' }
  | { readonly do: 'leave' }
  | { readonly do: 'lookup'; readonly key: Id; readonly routing?: Routing }
  | { readonly do: 'get'; readonly key: Id }
  | { readonly do: 'put'; readonly key: Id; readonly value: string }

/** The description of a user's operation. */
export interface Asked extends Question {
  /** Set if the user chose a routing mode for this lookup. */
  readonly routing?: Routing
}

/** Returns the text that a message capsule shows. */
export function label(message: ChordMessage): string {
  switch (message.kind) {
    case 'join':
      return `${shortLabel(message)}(${message.node})`
    case 'joined':
      return `succ = ${message.successor}`
    case 'askPredecessor':
      return 'pred?'
    case 'predecessor':
      return `pred = ${message.predecessor ?? 'nil'}${listLabel(message.successors)}`
    case 'notify':
      return `${shortLabel(message)}(${message.node})`
    case 'askSuccessors':
      return 'successors?'
    case 'successors':
      return `successors ${listOfNodes(message.successors)}`
    case 'ping':
    case 'ack':
    case 'wait':
      return message.kind
    case 'transfer':
      return listOfKeys(message.keys)
    case 'replicate':
      return `replicate ${Object.keys(message.keys).slice(0, 3).join(', ')}`
    case 'release':
      return `release ${message.keys.slice(0, 3).join(', ')}`
    case 'query':
      return queryLabel(message.query)
    case 'ask':
      return `next(${message.query.key})?`
    case 'next':
      return `next = ${message.next}`
    case 'answer':
      return answerLabel(message.query, message.owner, message.value)
    case 'failed':
      return `no route to ${message.query.key}`
    case 'leaving':
      return `${shortLabel(message)}(${message.node})`
  }
}

/** The label of a message without the arguments of its call, for a capsule with little space. */
export function shortLabel(message: ChordMessage): string {
  switch (message.kind) {
    case 'join':
    case 'notify':
      return message.kind
    case 'leaving':
      return 'leave'
    case 'query':
      return procedureName(message.query)
    default:
      return label(message)
  }
}

const procedureName = (query: Query): string => (query.do === 'finger' ? 'find_successor' : query.do)

/** Formats the successor list in a reply to stabilize (slide 30): ", list 20, 32". */
function listLabel(successors: readonly Id[] | undefined): string {
  if (successors === undefined || successors.length === 0) return ''
  return `, list ${successors.slice(0, 2).join(', ')}${successors.length > 2 ? ' …' : ''}`
}

export function queryLabel(query: Query): string {
  return `${procedureName(query)}(${query.key})`
}

function answerLabel(query: Query, owner: Id, value: string | null): string {
  if (query.do === 'get') return value ?? 'NIL'
  if (query.do === 'finger') return `succ = ${owner}`
  return query.do === 'put' ? 'stored' : `owner = ${owner}`
}

/** A successor list in a sentence: "[15, 20, 32]". */
export const formatList = (ids: readonly Id[]): string => `[${listOfNodes(ids)}]`

/** Formats at most three identifiers: "15, 20, 32". */
export function listOfNodes(ids: readonly Id[]): string {
  return `${ids.slice(0, 3).join(', ')}${ids.length > 3 ? ' …' : ''}`
}

/** Formats at most three keys for a label: "keys 46, 48". */
export function listOfKeys(keys: Store): string {
  const all = Object.keys(keys)
  const shown = all.slice(0, 3).join(', ')
  return `${all.length === 1 ? 'key' : 'keys'} ${shown}${all.length > 3 ? ` and ${all.length - 3} more` : ''}`
}

/** Like `formatKeysLabel`, but for a sentence: "keys 46 and 48". */
export const formatKeys = (keys: Store): string => {
  const list = listOfKeys(keys)
  return Object.keys(keys).length > 3 ? list : list.replace(/, (\d+)$/, ' and $1')
}
