import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { KeyOrder, LeaderMessage } from './scheme/messages.ts'
import type { Comparison, SyncCommand, SyncMessage } from './sync/messages.ts'
import { type Copy, type Version, versionsIn } from './versions.ts'
import { brief } from './words.ts'

/** The name of a replica or a client in a scenario. */
export type Name = string

/**
 * The status of an operation: `failed` if too many replicas refused a write, and `unavailable` after a timeout. An
 * operation stays `pending` if its client crashes.
 */
export type Status = 'pending' | 'ok' | 'failed' | 'unavailable'

/** A write that a node holds for the replica `home`, which did not respond (Dynamo 2007, section 4.6). */
export interface Hint {
  readonly home: Name
  readonly key: string
  copy: Copy
  /** The number of delivery attempts so far. */
  tries: number
}

/**
 * A replica's state. `copies` holds the values on its disk, and `refusing` is the number of upcoming writes that will
 * fail.
 */
export interface ReplicaState {
  readonly role: 'replica'
  copies: Record<string, Copy>
  refusing: number
  /** The writes that this node holds for other replicas. */
  hints: Hint[]
  /** Fires at the next handoff attempt. Null if there is no hint to deliver. */
  handoffTimer: TimerId | null
  /**
   * The replica's Merkle tree comparisons, oldest first: the most recent comparison and any earlier ones that are
   * unfinished.
   */
  comparisons: Comparison[]
  /** The number of anti-entropy rounds that this replica has started or skipped. */
  rounds: number
  /** The leader-based replication state of each key. Empty in the other schemes. */
  orders: Record<string, KeyOrder>
}

/** A fallback `node` that replaces the unresponsive replica `home` in a sloppy quorum. */
export interface StandIn {
  readonly home: Name
  readonly node: Name
}

/** A put that the client coordinates. It is kept for a while after it returns, to handle late acks. */
export interface PutState {
  readonly do: 'put'
  readonly id: OperationId
  readonly key: string
  readonly value: string
  readonly version: Version
  /** The key's N replicas, also called its home replicas. */
  readonly replicas: readonly Name[]
  /** The number of acks that the put waits for (W). */
  readonly need: number
  status: Status
  /** The nodes that acked, in arrival order. Includes late acks and fallback nodes. */
  acks: Name[]
  /** The nodes in `acks` that stored nothing because they have a newer version. Absent if there are none. */
  newerAt?: Name[]
  refused: Name[]
  /** The fallback nodes that were asked in place of unresponsive replicas, in the order of the requests. */
  standIns: StandIn[]
  timer: TimerId
  /** Fires when it is time to replace unresponsive replicas with fallback nodes. Null in a strict quorum. */
  standInTimer: TimerId | null
  /** Fires when it is time to store hints for unresponsive replicas. Only in a strict quorum with hinted handoff. */
  hintTimer?: TimerId
  /** The term of the leader that was asked last. Only in the leader scheme. */
  term?: number
}

/** One replica's response to a get. */
export interface Reply {
  readonly from: Name
  /** Null means that the replica has no value (NIL in the slides). */
  readonly copy: Copy | null
}

/** The write that a get sends to replicas that lack the newest value. */
export interface Repair {
  readonly copy: Copy
  /** The replicas that the repair is sent to. */
  readonly to: Name[]
  /**
   * The replicas that are known to have this value or a newer one, because they acked it or, in a blocking read repair,
   * responded with it.
   */
  acks: Name[]
  /** Set if one of those replicas has a newer version. */
  isSuperseded?: true
  refused: Name[]
  /** The number of replicas that must have the value before the get returns. 0 if the get has already returned. */
  readonly need: number
  /** Set if this repair replaces an earlier one, because a late response had a newer version. */
  readonly isRevised?: true
}

/** A get that the client coordinates. It is kept for a while after it returns, to handle late responses. */
export interface GetState {
  readonly do: 'get'
  readonly id: OperationId
  readonly key: string
  /** The key's N replicas, also called its home replicas. */
  readonly replicas: readonly Name[]
  /** The number of responses that the get waits for (R). */
  readonly need: number
  status: Status
  /** The nodes that have been sent a request. A leader appears once per request. */
  asked: Name[]
  /** The responses in arrival order, including late ones. */
  answers: Reply[]
  /** Set once the get has R responses and starts a read repair or a write-back. */
  repair: Repair | null
  /** The fallback nodes that were asked in place of unresponsive replicas, in the order of the requests. */
  standIns: StandIn[]
  timer: TimerId
  standInTimer: TimerId | null
  /** The term of the leader that was asked last. Only in the leader scheme. */
  term?: number
}

/** A client's state: its clock and the operations that it coordinates. */
export interface ClientState {
  readonly role: 'client'
  /** The clock skew in microseconds: positive if the clock is ahead, negative if it is behind. */
  skew_us: number
  /** The number of puts that the client has invoked. Distinguishes puts with the same timestamp. */
  puts: number
  /**
   * For each key, the vector clock of the versions that the client has seen. The next put builds on it. Empty when
   * versions are timestamps.
   */
  contexts: Record<string, Record<string, number>>
  /**
   * For each key, the term whose leader the client contacts. A missing entry means term 1. Empty in schemes without a
   * leader.
   */
  terms: Record<string, number>
  /** Sorted by id. */
  operations: (PutState | GetState)[]
  /** The operations that have returned, in the order in which they returned. */
  returned: OperationId[]
}

export type QuorumState = ClientState | ReplicaState

/**
 * The messages of puts and gets. They form the four legs of the WARS model: W and A for a put, R and S for a get
 * (Bailis et al. 2012, section 4).
 */
type OperationMessage =
  | {
      readonly kind: 'write'
      readonly operation: OperationId
      readonly key: string
      readonly copy: Copy
      /** Set if the receiver should store the write as a hint for this replica. */
      readonly home?: Name
    }
  | {
      readonly kind: 'ack'
      readonly operation: OperationId
      /** Set if the replica stored nothing because it has a newer version. */
      readonly hasNewer?: true
      /** Set if the sender stored a hint for this replica. In a strict quorum, such an ack does not count toward W. */
      readonly hintFor?: Name
    }
  | { readonly kind: 'refused'; readonly operation: OperationId }
  | { readonly kind: 'read'; readonly operation: OperationId; readonly key: string }
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly copy: Copy | null }
  /** A get's read repair or write-back. It is delivered and acknowledged like a put's write. */
  | { readonly kind: 'repair'; readonly operation: OperationId; readonly key: string; readonly copy: Copy }

/**
 * `handoff` delivers a hint to its intended replica, and `handedOff` acknowledges it. Neither belongs to an operation.
 */
type HandoffMessage =
  | {
      readonly kind: 'handoff'
      readonly operation?: undefined
      readonly key: string
      readonly copy: Copy
    }
  | {
      readonly kind: 'handedOff'
      readonly operation?: undefined
      readonly key: string
      readonly copy: Copy
    }

export type QuorumMessage = OperationMessage | HandoffMessage | SyncMessage | LeaderMessage

export type QuorumTimer =
  /** The operation times out. */
  | { readonly operation: OperationId; readonly do?: undefined }
  /** The client replaces unresponsive replicas with fallback nodes. */
  | { readonly operation: OperationId; readonly do: 'standIn' }
  /** The client has hints stored for unresponsive replicas. */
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
    }
  | { readonly do: 'get'; readonly key: string; readonly from: readonly Name[] }
  | { readonly do: 'refuse'; readonly count: number }
  | { readonly do: 'skew'; readonly skew_us: number }
  | { readonly do: 'wipe' }
  | SyncCommand

/** The put or get that a client was asked to perform. Stored as the operation's `description`. */
export type Asked = {
  readonly key: string
  readonly replicas: readonly Name[]
  readonly need: number
} & ({ readonly do: 'put'; readonly value: string; readonly version: Version } | { readonly do: 'get' })

/** The result of a put. `acks` is a snapshot from the moment of the return. */
export interface PutResult {
  readonly status: Exclude<Status, 'pending'>
  readonly acks: readonly Name[]
  /** The version that the leader assigned. Absent in schemes where the client assigns versions. */
  readonly version?: Version
}

/** The result of a get. `answers` is a snapshot from the moment of the return. */
export interface GetResult {
  readonly status: Exclude<Status, 'pending'>
  readonly answers: readonly Reply[]
  /** The newest value among the responses, with its siblings. Null for NIL or if the get has no result. */
  readonly copy: Copy | null
}

/** Formats a stored value as in the slides: NIL if there is none, and siblings separated by " | ". */
export const valueText = (copy: Copy | null | undefined): string =>
  copy === null || copy === undefined
    ? 'NIL'
    : versionsIn(copy)
        .map(({ value }) => value)
        .join(' | ')

/** Returns the label of a message's capsule. A message that carries a value is labeled with that value. */
export function label(message: QuorumMessage): string {
  switch (message.kind) {
    case 'write':
    case 'answer':
    case 'repair':
    case 'handoff':
      return brief(valueText(message.copy))
    case 'forward':
      return brief(valueText(message.copy))
    case 'request':
      return message.put === undefined ? 'get' : brief(message.put.value)
    case 'reply':
      return message.acks.length > 0 ? 'ok' : brief(valueText(message.copy))
    case 'collected':
      return brief(valueText(message.copy))
    case 'deposed':
      return `term ${message.term}`
    case 'handedOff':
      return 'ack'
    case 'tree':
      return message.level === 0 ? 'root hash' : `${Object.keys(message.hashes).length} hashes`
    case 'copies':
      return message.copies.length === 1 ? '1 value' : `${message.copies.length} values`
    case 'inSync':
      return 'in sync'
    default:
      return message.kind
  }
}
