import type { OperationId } from '../../../engine/kernel/role.ts'
import type { ReplicaValue, VersionedValue } from '../versions.ts'

/** A put that the leader has ordered but that not all followers have stored yet. */
export interface PutAwaitingReplication {
  /** The put's operation. Null for a value that a new leader found during the failover and replicates again. */
  readonly operation: OperationId | null
  readonly client: string
  readonly copy: ReplicaValue
  /** The replicas that have stored the entry, including the leader. */
  acks: string[]
  /** Whether the entry has been sent to the followers. */
  forwarded: boolean
  /** Whether the leader has applied the entry and acknowledged it to the client. */
  answered: boolean
}

/** A client's request to the leader. It is a get if `put` is absent. */
export interface ClientRequestToLeader {
  readonly operation: OperationId
  readonly key: string
  readonly term: number
  readonly put?: VersionedValue
}

/**
 * A replica's state for one key in leader-based replication. Leadership rotates: the key's first replica leads term 1,
 * the second leads term 2, and after the last replica the first leads again.
 */
export interface PerKeyLeaderState {
  term: number
  /** Whether this replica is the leader of the term and is ready to serve requests. */
  leads: boolean
  /** As leader, the replica numbers the puts that it orders. This is the number of the most recent one. */
  index: number
  /** The puts that this replica has ordered, as "writer seq", so that it never orders a put twice. */
  seen: string[]
  entries: PutAwaitingReplication[]
  /** The requests that are queued until the failover is complete. */
  waiting: { readonly from: string; readonly request: ClientRequestToLeader }[]
  /** The replicas that have sent their values during the failover. Null outside a failover. */
  heard: string[] | null
}

/** Every message of the leader scheme concerns one key, and carries its sender's term for that key. */
export type LeaderBasedReplicationMessage = MessageBody & {
  readonly operation?: OperationId
  readonly key: string
  readonly term: number
}

type MessageBody =
  | ({ readonly kind: 'request' } & ClientRequestToLeader)
  /** `acks` lists the replicas that have stored the put. It is empty for a get. */
  | { readonly kind: 'reply'; readonly copy: ReplicaValue | null; readonly acks: readonly string[] }
  /** Rejects a message from an old term and reports the current term. */
  | { readonly kind: 'deposed' }
  | { readonly kind: 'forward'; readonly copy: ReplicaValue }
  /** A follower acknowledges a forwarded put. `writer` and `seq` identify the put. */
  | { readonly kind: 'stored'; readonly writer: string; readonly seq: number }
  /** A new leader asks the other replicas for their values. */
  | { readonly kind: 'collect' }
  | { readonly kind: 'collected'; readonly copy: ReplicaValue | null }
