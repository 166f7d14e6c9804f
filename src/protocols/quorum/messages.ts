import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { AntiEntropyCommand, AntiEntropyMessage, MerkleComparison } from './anti-entropy/messages.ts'
import type { LeaderBasedReplicationMessage, PerKeyLeaderState } from './scheme/messages.ts'
import type { KeyWithReplicaValue, ReplicaValueOrNil, VersionedValue } from './versions.ts'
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
  /** How often the node has tried to deliver this hint. */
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

/** The replicas that a put or a get asks, and how many of them must reply. */
interface QuorumRequirement {
  /** The key's N replicas, also called its home replicas. */
  readonly replicas: readonly QuorumNodeName[]
  /** The number of acks (W) or responses (R) that the operation waits for. */
  readonly need: number
  /** The votes of each replica. Present only with weighted voting, where `need` counts votes instead of replicas. */
  readonly votes?: ReplicaVotes
}

/**
 * The client's record of a put or a get. It is kept for a while after the operation returns, to handle late replies.
 */
interface ClientOperationState extends QuorumRequirement {
  readonly id: OperationId
  readonly key: string
  status: QuorumOperationStatus
  /** The fallback nodes that were asked in place of unresponsive replicas, in the order of the requests. */
  standIns: FallbackAssignment[]
  timer: TimerId
  /** Fires when it is time to replace unresponsive replicas with fallback nodes. Null in a strict quorum. */
  standInTimer: TimerId | null
  /** The term of the leader that was asked last. Only in the leader scheme. */
  term?: number
}

export interface QuorumPutState extends ClientOperationState, VersionedValue {
  readonly do: 'put'
  /** The nodes that acked, in arrival order. Includes late acks and fallback nodes. */
  acks: QuorumNodeName[]
  /** The nodes in `acks` that stored nothing because they have a newer version. Absent if there are none. */
  newerAt?: QuorumNodeName[]
  refused: QuorumNodeName[]
  /** Fires when it is time to store hints for unresponsive replicas. Only in a strict quorum with hinted handoff. */
  hintTimer?: TimerId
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

export interface QuorumGetState extends ClientOperationState {
  readonly do: 'get'
  /**
   * The nodes that this get has sent a request to. In the leader scheme, the get retries after a timeout or a change of
   * leader, and every attempt adds an entry. So the same node can appear twice.
   */
  asked: QuorumNodeName[]
  /** The responses in arrival order, including late ones. */
  answers: QuorumReadResponse[]
  /** Set once the get has R responses and starts a read repair or a write-back. */
  repair: ReadRepairState | null
}

export type QuorumOperationState = QuorumPutState | QuorumGetState

/** A client's state: its clock and the operations that it coordinates. */
export interface QuorumClientState {
  readonly role: 'client'
  /** The clock skew in microseconds: positive if the clock is ahead, negative if it is behind. */
  skew_us: number
  /**
   * The number of puts that the client has invoked. Each put gets the next number, which orders puts with equal
   * timestamps.
   */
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
  /** The client's pending and recently returned operations, sorted by id. */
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
  | (KeyWithReplicaValue & {
      readonly kind: 'write'
      /**
       * Set if the write is meant for another replica, which did not respond. The field names that replica, and the
       * receiver stores the write as a hint for it.
       */
      readonly home?: QuorumNodeName
    })
  | {
      readonly kind: 'ack'
      /** Set if the replica stored nothing because it has a newer version. */
      readonly hasNewer?: true
      /**
       * Set if the sender stored the write only as a hint, to deliver later to the replica named here. In a strict
       * quorum, such an ack does not count toward W.
       */
      readonly hintFor?: QuorumNodeName
    }
  | { readonly kind: 'refused' }
  | { readonly kind: 'read'; readonly key: string }
  | { readonly kind: 'answer'; readonly copy: ReplicaValue | null }
  /** A get's read repair or write-back. It is delivered and acknowledged like a put's write. */
  | (KeyWithReplicaValue & { readonly kind: 'repair' })

/**
 * `handoff` delivers a hint to its intended replica, and `handedOff` acknowledges it. Neither belongs to an operation.
 */
type HandoffMessage = KeyWithReplicaValue & { readonly kind: 'handoff' | 'handedOff'; readonly operation?: undefined }

export type QuorumMessage =
  | (OperationMessage & { readonly operation: OperationId })
  | HandoffMessage
  | AntiEntropyMessage
  | LeaderBasedReplicationMessage

export type QuorumMessageOf<Kind extends QuorumMessage['kind']> = QuorumMessage & { readonly kind: Kind }

export type QuorumTimer =
  /**
   * A client's timer for one operation. Without `do`, the operation times out. With `standIn`, the client replaces
   * unresponsive replicas with fallback nodes. With `hint`, it asks a responsive replica to store hints for them.
   */
  | { readonly operation: OperationId; readonly do?: 'standIn' | 'hint' }
  /** A replica tries to deliver its hints (`handoff`), or starts its next anti-entropy round. */
  | { readonly operation?: undefined; readonly do: 'handoff' | 'antiEntropy' }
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
export type QuorumRequest = QuorumRequirement & {
  readonly key: string
  /** The W or R of this request. Absent if the request uses the scenario's default. */
  readonly level?: QuorumLevel
} & ((VersionedValue & { readonly do: 'put' }) | { readonly do: 'get' })

export type QuorumPutRequest = QuorumRequest & { readonly do: 'put' }

/** The result of a put. `acks` lists the nodes that had acknowledged when the put returned. */
export interface QuorumPutResult {
  readonly status: Exclude<QuorumOperationStatus, 'pending'>
  readonly acks: readonly QuorumNodeName[]
  /** The version that the leader assigned. Absent in schemes where the client assigns versions. */
  readonly version?: WriteVersion
}

/** The result of a get. `answers` lists the responses from which the get chose its result. */
export interface QuorumGetResult {
  readonly status: Exclude<QuorumOperationStatus, 'pending'>
  readonly answers: readonly QuorumReadResponse[]
  /** The newest value among the responses, with its siblings. Null for NIL or if the get has no result. */
  readonly copy: ReplicaValue | null
}

/** Returns the value that a node has on its disk for a key. Undefined if the node has none, or is a client. */
export function valueStoredOnReplica(
  world: World<QuorumNodeState>,
  name: QuorumNodeName,
  key: string,
): ReplicaValue | undefined {
  const state = world.state(name)
  return state?.role === 'replica' ? state.copies[key] : undefined
}

/** Formats a stored value as in the slides: NIL if there is none, and siblings separated by " | ". */
export const formatReplicaValue = (copy: ReplicaValueOrNil): string =>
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
