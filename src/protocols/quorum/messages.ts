import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { AntiEntropyCommand, AntiEntropyMessage, MerkleComparison } from './anti-entropy/messages.ts'
import type { LeaderBasedReplicationMessage, PerKeyLeaderState } from './scheme/messages.ts'
import { listSiblingValues, type ReplicaValue, type WriteVersion } from './versions.ts'
import type { QuorumLevel, ReplicaVotes } from './votes.ts'

/** The name of a replica or a client in a scenario. */
export type QuorumNodeName = string

/**
 * The status of an operation: `failed` if too many replicas refused a write, and `unavailable` after a timeout. An
 * operation stays `pending` if its client crashes.
 */
export type QuorumOperationStatus = 'pending' | 'ok' | 'failed' | 'unavailable'

/** A write that a node holds for the replica `home`, which did not respond (Dynamo 2007, section 4.6). */
export interface HandoffHint {
  readonly home: QuorumNodeName
  readonly key: string
  copy: ReplicaValue
  /** The number of delivery attempts so far. */
  tries: number
}

/**
 * A replica's state. `copies` holds the values on its disk, and `refusing` is the number of upcoming writes that will
 * fail.
 */
export interface QuorumReplicaState {
  readonly role: 'replica'
  copies: Record<string, ReplicaValue>
  refusing: number
  /** The writes that this node holds for other replicas. */
  hints: HandoffHint[]
  /** Fires at the next handoff attempt. Null if there is no hint to deliver. */
  handoffTimer: TimerId | null
  /**
   * The replica's Merkle tree comparisons, oldest first. The list keeps all unfinished comparisons and the most recent
   * one.
   */
  comparisons: MerkleComparison[]
  /** The number of anti-entropy rounds that this replica has started or skipped. */
  rounds: number
  /** The leader-based replication state of each key. Empty in the other schemes. */
  orders: Record<string, PerKeyLeaderState>
}

/** A fallback `node` that replaces the unresponsive replica `home` in a sloppy quorum. */
export interface FallbackAssignment {
  readonly home: QuorumNodeName
  readonly node: QuorumNodeName
}

/** A put that the client coordinates. It is kept for a while after it returns, to handle late acks. */
export interface QuorumPutState {
  readonly do: 'put'
  readonly id: OperationId
  readonly key: string
  readonly value: string
  readonly version: WriteVersion
  /** The key's N replicas, also called its home replicas. */
  readonly replicas: readonly QuorumNodeName[]
  /** The number of acks that the put waits for (W). */
  readonly need: number
  /** Present only with weighted voting. `need` then counts votes. */
  readonly votes?: ReplicaVotes
  status: QuorumOperationStatus
  /** The nodes that acked, in arrival order. Includes late acks and fallback nodes. */
  acks: QuorumNodeName[]
  /** The nodes in `acks` that stored nothing because they have a newer version. Absent if there are none. */
  newerAt?: QuorumNodeName[]
  refused: QuorumNodeName[]
  /** The fallback nodes that were asked in place of unresponsive replicas, in the order of the requests. */
  standIns: FallbackAssignment[]
  timer: TimerId
  /** Fires when it is time to replace unresponsive replicas with fallback nodes. Null in a strict quorum. */
  standInTimer: TimerId | null
  /** Fires when it is time to store hints for unresponsive replicas. Only in a strict quorum with hinted handoff. */
  hintTimer?: TimerId
  /** The term of the leader that was asked last. Only in the leader scheme. */
  term?: number
}

/** One replica's response to a get. */
export interface QuorumReadResponse {
  readonly from: QuorumNodeName
  /** Null means that the replica has no value (NIL in the slides). */
  readonly copy: ReplicaValue | null
}

/** The write that a get sends to replicas that lack the newest value. */
export interface ReadRepairState {
  readonly copy: ReplicaValue
  /** The replicas that the repair is sent to. */
  readonly to: QuorumNodeName[]
  /**
   * The replicas that are known to have this value or a newer one. A replica is added when it acknowledges the repair.
   * In a blocking read repair, the replicas that returned this value to the get are included from the start.
   */
  acks: QuorumNodeName[]
  /** Set if a replica acknowledged the repair but kept a newer version than `copy`. */
  isSuperseded?: true
  refused: QuorumNodeName[]
  /** The number of replicas that must have the value before the get returns. 0 if the get has already returned. */
  readonly need: number
  /** Set if this repair replaces an earlier one, because a late response had a newer version. */
  readonly isRevised?: true
}

/** A get that the client coordinates. It is kept for a while after it returns, to handle late responses. */
export interface QuorumGetState {
  readonly do: 'get'
  readonly id: OperationId
  readonly key: string
  /** The key's N replicas, also called its home replicas. */
  readonly replicas: readonly QuorumNodeName[]
  /** The number of responses that the get waits for (R). */
  readonly need: number
  /** Present only with weighted voting. `need` then counts votes. */
  readonly votes?: ReplicaVotes
  status: QuorumOperationStatus
  /**
   * The nodes that this get has sent a request to. In the leader scheme, the get retries after a timeout or a change of
   * leader, and every attempt adds an entry. So the same node can appear twice.
   */
  asked: QuorumNodeName[]
  /** The responses in arrival order, including late ones. */
  answers: QuorumReadResponse[]
  /** Set once the get has R responses and starts a read repair or a write-back. */
  repair: ReadRepairState | null
  /** The fallback nodes that were asked in place of unresponsive replicas, in the order of the requests. */
  standIns: FallbackAssignment[]
  timer: TimerId
  standInTimer: TimerId | null
  /** The term of the leader that was asked last. Only in the leader scheme. */
  term?: number
}

export type QuorumOperationState = QuorumPutState | QuorumGetState

/** A client's state: its clock and the operations that it coordinates. */
export interface QuorumClientState {
  readonly role: 'client'
  /** The clock skew in microseconds: positive if the clock is ahead, negative if it is behind. */
  skew_us: number
  /** The number of puts that the client has invoked. Distinguishes puts with the same timestamp. */
  puts: number
  /**
   * For each key, the vector clock of the versions that the client has seen. The client's next put extends this clock,
   * so that it supersedes those versions. Empty when versions are timestamps.
   */
  contexts: Record<string, Record<string, number>>
  /**
   * For each key, the term that the client believes to be current. It determines which replica the client treats as the
   * leader. A missing entry means term 1. Empty in schemes without a leader.
   */
  terms: Record<string, number>
  /** Sorted by id. */
  operations: QuorumOperationState[]
  /** The operations that have returned, in the order in which they returned. */
  returned: OperationId[]
}

export type QuorumNodeState = QuorumClientState | QuorumReplicaState

/**
 * The messages of puts and gets. Their four main kinds are those of the WARS latency model: write (W), acknowledgment
 * (A), read (R) and response (S). See Bailis et al. 2012, section 4.
 */
type OperationMessage =
  | {
      readonly kind: 'write'
      readonly operation: OperationId
      readonly key: string
      readonly copy: ReplicaValue
      /**
       * Set if the write is meant for another replica, which did not respond. The field names that replica, and the
       * receiver stores the write as a hint for it.
       */
      readonly home?: QuorumNodeName
    }
  | {
      readonly kind: 'ack'
      readonly operation: OperationId
      /** Set if the replica stored nothing because it has a newer version. */
      readonly hasNewer?: true
      /**
       * Set if the sender stored the write only as a hint, to deliver later to the replica named here. In a strict
       * quorum, such an ack does not count toward W.
       */
      readonly hintFor?: QuorumNodeName
    }
  | { readonly kind: 'refused'; readonly operation: OperationId }
  | { readonly kind: 'read'; readonly operation: OperationId; readonly key: string }
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly copy: ReplicaValue | null }
  /** A get's read repair or write-back. It is delivered and acknowledged like a put's write. */
  | { readonly kind: 'repair'; readonly operation: OperationId; readonly key: string; readonly copy: ReplicaValue }

/**
 * `handoff` delivers a hint to its intended replica, and `handedOff` acknowledges it. Neither belongs to an operation.
 */
type HandoffMessage =
  | { readonly kind: 'handoff'; readonly operation?: undefined; readonly key: string; readonly copy: ReplicaValue }
  | { readonly kind: 'handedOff'; readonly operation?: undefined; readonly key: string; readonly copy: ReplicaValue }

export type QuorumMessage = OperationMessage | HandoffMessage | AntiEntropyMessage | LeaderBasedReplicationMessage

export type QuorumTimer =
  /** The operation times out. */
  | { readonly operation: OperationId; readonly do?: undefined }
  /** The client replaces unresponsive replicas with fallback nodes. */
  | { readonly operation: OperationId; readonly do: 'standIn' }
  /** The client asks a responsive replica to store hints for the replicas that have not responded. */
  | { readonly operation: OperationId; readonly do: 'hint' }
  /** A node tries to deliver its hints. */
  | { readonly operation?: undefined; readonly do: 'handoff' }
  /** A replica starts its next anti-entropy round. */
  | { readonly operation?: undefined; readonly do: 'antiEntropy' }
  /** A leader forwards the writes that it has already acknowledged. */
  | { readonly operation?: undefined; readonly do: 'forward'; readonly key: string }

export type QuorumCommand =
  | {
      readonly do: 'put'
      readonly key: string
      readonly value: string
      /** The real time of the command. The client adds its clock skew to get the timestamp. */
      readonly now_us: number
      readonly level?: QuorumLevel
    }
  | { readonly do: 'get'; readonly key: string; readonly from: readonly QuorumNodeName[]; readonly level?: QuorumLevel }
  | { readonly do: 'refuse'; readonly count: number }
  | { readonly do: 'skew'; readonly skew_us: number }
  | { readonly do: 'wipe' }
  | AntiEntropyCommand

/** The put or get that a client was asked to perform. Stored as the operation's `description`. */
export type QuorumRequest = {
  readonly key: string
  readonly replicas: readonly QuorumNodeName[]
  readonly need: number
  /** Present only with weighted voting. `need` then counts votes. */
  readonly votes?: ReplicaVotes
  /** Present only if the request sets its own W or R. */
  readonly level?: QuorumLevel
} & ({ readonly do: 'put'; readonly value: string; readonly version: WriteVersion } | { readonly do: 'get' })

/** The result of a put. `acks` is a snapshot from the moment of the return. */
export interface QuorumPutResult {
  readonly status: Exclude<QuorumOperationStatus, 'pending'>
  readonly acks: readonly QuorumNodeName[]
  /** The version that the leader assigned. Absent in schemes where the client assigns versions. */
  readonly version?: WriteVersion
}

/** The result of a get. `answers` is a snapshot from the moment of the return. */
export interface QuorumGetResult {
  readonly status: Exclude<QuorumOperationStatus, 'pending'>
  readonly answers: readonly QuorumReadResponse[]
  /** The newest value among the responses, with its siblings. Null for NIL or if the get has no result. */
  readonly copy: ReplicaValue | null
}

/** Formats a stored value as in the slides: NIL if there is none, and siblings separated by " | ". */
export const formatReplicaValue = (copy: ReplicaValue | null | undefined): string =>
  copy ? listSiblingValues(copy).join(' | ') : 'NIL'

/** Returns the label that the figure shows on a message. A message that carries a value is labeled with that value. */
export function formatQuorumMessage(message: QuorumMessage): string {
  switch (message.kind) {
    case 'write':
    case 'answer':
    case 'repair':
    case 'handoff':
    case 'forward':
    case 'collected':
      return truncateQuorumLabel(formatReplicaValue(message.copy))
    case 'request':
      return message.put === undefined ? 'get' : truncateQuorumLabel(message.put.value)
    case 'reply':
      return message.acks.length > 0 ? 'ok' : truncateQuorumLabel(formatReplicaValue(message.copy))
    case 'deposed':
      return `term ${message.term}`
    case 'handedOff':
      return 'ack'
    case 'tree':
      return message.level === 0 ? 'root hash' : `${Object.keys(message.hashes).length} hashes`
    case 'copies':
      return formatCount(message.copies.length, 'value')
    case 'inSync':
      return 'in sync'
    default:
      return message.kind
  }
}

const MAX_LABEL_LENGTH = 24

/** Truncates a text to fit in a milestone or message label. */
export function truncateQuorumLabel(text: string): string {
  return text.length <= MAX_LABEL_LENGTH ? text : `${text.slice(0, MAX_LABEL_LENGTH - 1)}…`
}
