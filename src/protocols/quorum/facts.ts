import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { HandlerContext, Role } from '../../engine/kernel/role.ts'
import type { MerkleComparison } from './anti-entropy/messages.ts'
import type {
  FallbackAssignment,
  HandoffHint,
  QuorumCommand,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeName,
  QuorumOperationState,
  QuorumPutState,
  QuorumReadResponse,
  QuorumTimer,
} from './messages.ts'
import type { PutAwaitingReplication } from './scheme/messages.ts'
import type { ReplicaValue, ReplicaValueOrNil } from './versions.ts'
import type { QuorumLevel } from './votes.ts'

/** `op` is a copy of the client's record of the operation, taken after the event. */
type PutEvent<Fields = FactWithoutFields> = { op: QuorumPutState } & Fields
type GetEvent<Fields = FactWithoutFields> = { op: QuorumGetState } & Fields
type OperationEvent<Fields = FactWithoutFields> = { op: QuorumOperationState } & Fields

type Sender = { from: QuorumNodeName }
type Receiver = { to: QuorumNodeName }
/**
 * A write that arrives at a replica: `copy` is the incoming value, and `old` is the value that the replica had before.
 */
export type WriteArrivingAtReplica = { key: string; old: ReplicaValueOrNil; copy: ReplicaValue }

export type QuorumClientFact = FactUnionFromTable<{
  putStarted: PutEvent<{ level: QuorumLevel | undefined }>
  /** An ack that does not complete the write quorum: the put still waits for more acks, or has already returned. */
  ackReceived: PutEvent<Sender & { hasNewer: boolean }>
  putSucceeded: PutEvent
  refusalIgnored: PutEvent<Sender & { isDuplicate: boolean }>
  /** `nodeCount` counts the nodes that may store the write, and `totalVotes` counts their votes. */
  refusalCounted: PutEvent<Sender & { nodeCount: number; totalVotes: number; isSloppy: boolean; hasFallback: boolean }>
  putFailed: PutEvent<{ totalVotes: number }>
  /** The put's status says whether it returned ok without a quorum or is unavailable. */
  putTimedOut: PutEvent
  acksOverdue: { nodes: readonly QuorumNodeName[] }
  writeSentToFallbacks: { fallbacks: readonly FallbackAssignment[] }
  hintsRequested: { value: string; homes: readonly QuorumNodeName[]; holder: QuorumNodeName | undefined }
  hintAcknowledged: PutEvent<Sender & { home: QuorumNodeName }>

  getStarted: GetEvent<{ level: QuorumLevel | undefined; hasChosenReplicas: boolean }>
  responseCounted: GetEvent<QuorumReadResponse & { hasQuorum: boolean }>
  /**
   * `result` is the value that the read quorum produced. It is undefined if the get failed, or if the scenario lets
   * gets return without a quorum.
   */
  lateResponseReceived: GetEvent<QuorumReadResponse & { result: ReplicaValueOrNil; isNewer: boolean }>
  responsesCompared: GetEvent<{ differ: boolean }>
  getSucceeded: GetEvent<{ copy: ReplicaValueOrNil; takesFirstResponse: boolean }>
  readSentToFallbacks: { fallbacks: readonly FallbackAssignment[] }
  getRetried: GetEvent<{ replicas: readonly QuorumNodeName[] }>
  /** The get's status says whether it returned `copy` without a quorum or is unavailable. */
  getTimedOut: GetEvent<{ copy: ReplicaValueOrNil }>

  asyncRepairSent: { copy: ReplicaValue; replicas: readonly QuorumNodeName[] }
  blockingRepairStarted: GetEvent<{ isWriteBack: boolean }>
  repairAckReceived: GetEvent<Sender & { hasNewer: boolean; isDuplicate: boolean }>
  repairRefusalIgnored: GetEvent<Sender>
  repairRefusalCounted: GetEvent<Sender>
  repairSucceeded: GetEvent
  repairFailed: GetEvent
  repairTimedOut: GetEvent

  duplicateReplyIgnored: Sender & { verb: 'put' | 'get' }
  untrackedReplyIgnored: Sender & { message: QuorumMessage }
  clockSkewSet: { skew_us: number }
  pendingOperationsLost: { count: number }
}>

export type QuorumReplicaFact = FactUnionFromTable<{
  refusalsScheduled: { count: number }
  diskWiped: { valueCount: number }
  writeRefused: WriteArrivingAtReplica
  refusalSent: Receiver
  /** `stored` also contains the old versions that are concurrent with `copy`. */
  valueStored: WriteArrivingAtReplica & { stored: ReplicaValue; checksVersion: boolean }
  valueKept: WriteArrivingAtReplica
  unorderedUpdateApplied: WriteArrivingAtReplica
  ackSent: Receiver
  valueRead: Receiver & { key: string; copy: ReplicaValueOrNil }

  hintReceived: { home: QuorumNodeName; key: string; copy: ReplicaValue; isNew: boolean; isSloppy: boolean }
  /** `lastAttemptsTo` lists the receivers of the hints that have just used their last delivery attempt. */
  handoffAttempted: { first: HandoffHint; count: number; lastAttemptsTo: readonly QuorumNodeName[] }
  handoffAckSent: Receiver
  handoffAckReceived: Sender & { copy: ReplicaValue; isHintDeleted: boolean }
}>

export type AntiEntropyFact = FactUnionFromTable<{
  comparisonStarted: Receiver & { rootHash: string | undefined; keys: number; periodic: boolean }
  comparisonSkipped: Receiver
  comparisonMessageIgnored: Sender
  hashesCompared: Sender & {
    hashes: readonly { path: string; received?: string; own?: string }[]
    periodic: boolean
    isEqual: boolean
  }
  childHashesSent: { count: number }
  leafValuesSent: { count: number; leafCount: number }
  /** `isFinal` is true if these values end the comparison. */
  valuesMerged: Sender & { updates: readonly WriteArrivingAtReplica[]; isFinal: boolean } & AntiEntropyCost
  newerValuesReturned: Receiver & { count: number }
  inSyncReceived: Sender & { wasEqual: boolean; periodic: boolean } & AntiEntropyCost
}>

/** The data that a comparison has sent, and the number of values that a full transfer would send. */
export type AntiEntropyCost = Pick<MerkleComparison, 'spent' | 'keys'>

export type LeaderBasedReplicationFact = FactUnionFromTable<{
  requestSentToLeader: OperationEvent<Receiver>
  requestRedirected: OperationEvent<Sender & Receiver>
  leaderReplied: OperationEvent<Sender & { copy: ReplicaValueOrNil }>
  leaderRefused: OperationEvent<Sender>
  /** The operation is still pending if the client retries it with `newLeader`. */
  leaderTimedOut: OperationEvent<{ oldLeader: QuorumNodeName; newLeader: QuorumNodeName; term: number }>
  lateReplyIgnored: Sender & { message: QuorumMessage }

  /** The replica rejects the message if its term is lower than `currentTerm`. */
  termChecked: Sender & { message: QuorumMessage & { term: number }; currentTerm: number }
  leaderRead: Receiver & { key: string; copy: ReplicaValueOrNil; wasQueued: boolean }
  duplicatePutIgnored: { value: string }
  putOrdered: { key: string; copy: ReplicaValue; waitsForFollowers: boolean }
  putForwarded: { copy: ReplicaValue; followers: readonly QuorumNodeName[] }
  putCommitted: WriteArrivingAtReplica & { isNewer: boolean }
  putAcknowledged: Receiver
  lateForwardingStarted: FactWithoutFields
  forwardedPutReceived: WriteArrivingAtReplica & Sender & { isNewer: boolean }
  followerAckIgnored: Sender
  /** `entry` is the put after the leader has counted this ack, and before the leader commits the put. */
  followerAckCounted: Sender & { entry: PutAwaitingReplication; ackAfter: number }

  failoverStarted: { term: number; replicas: readonly QuorumNodeName[] }
  requestQueued: Sender
  latestValuesRequestedAgain: { term: number; replicas: readonly QuorumNodeName[] }
  latestValueSent: Receiver & { term: number; copy: ReplicaValueOrNil }
  latestValueIgnored: Sender
  latestValueMerged: Sender & { copy: ReplicaValueOrNil; newest: ReplicaValueOrNil; count: number; need: number }
  becameLeader: { term: number }
  rejectionReceived: Sender & { term: number; oldTerm: number; stepsDown: boolean }
}>

export type QuorumFact = QuorumClientFact | QuorumReplicaFact | AntiEntropyFact | LeaderBasedReplicationFact

export interface QuorumContext extends HandlerContext<QuorumMessage, QuorumTimer, QuorumFact> {
  readonly self: QuorumNodeName
}

export type QuorumRole<S> = Role<S, QuorumMessage, QuorumTimer, QuorumCommand, QuorumFact>
