import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { Role } from '../../engine/kernel/role.ts'
import type { DhtFact } from '../dht/facts.ts'
import type { DhtContext } from '../dht/forwardingContext.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type {
  ChordAnswerMessage,
  ChordCommand,
  ChordKeyValueStore,
  ChordMaintenanceProcedure,
  ChordMessage,
  ChordQuery,
  ChordState,
  ChordTimer,
  PendingChordRequest,
} from './messages.ts'
import type { ChordHopWithTestedFingers } from './node/traceHop.ts'

type Pointer = DhtId | null
type Ids = readonly DhtId[]

/** `isPeriodic` is true if timers repeat the maintenance in this run, so that most rounds change nothing. */
type Periodic = { isPeriodic: boolean }

/** The form of `stabilize()` that a run uses. It depends on the variant and on the lines that the user has edited. */
interface StabilizeOptions extends Periodic {
  readonly adopts: boolean
  /** Whether the user has changed the test to `x ∈ [n, succ)`, which lets a node adopt itself as its successor. */
  readonly adoptsItself: boolean
  readonly copiesList: boolean
  readonly notifies: boolean
}

export type ChordLookupFact = FactUnionFromTable<{
  ownIdTested: { key: DhtId }
  ownRangeTested: { key: DhtId; predecessor: Pointer; isOwner: boolean }
  /**
   * The query has reached the key's owner. `isTold` is true if the previous node decided that this node is the owner.
   */
  ownerReached: { isTold: boolean }
  /**
   * `isAsking` is true in an iterative lookup, where the node asks the chosen node for a next hop instead of forwarding
   * the query.
   */
  hopChosen: { query: ChordQuery; hop: ChordHopWithTestedFingers; isAsking: boolean; idSpaceSize: number }
  hopSuggested: { query: ChordQuery; hop: ChordHopWithTestedFingers; to: DhtId; isOwner: boolean }
  noHopToSuggest: { key: DhtId; to: DhtId }
  hopLearned: { query: ChordQuery; from: DhtId; next: DhtId; owner: boolean }
  /** `adviser` is the node that is asked for another hop. It is undefined if this node chooses the hop itself. */
  hopTimedOut: { to: DhtId; timeout_us: number; adviser: DhtId | undefined }
  noHopLeft: { query: ChordQuery }
  queryDiscarded: { query: Pick<ChordQuery, 'do' | 'key'> }
  /** `isReported` is true if another node reported the failure. */
  queryFailed: { query: ChordQuery; isReported: boolean }
  queryServed: { answer: ChordAnswerMessage; oldValue: string | undefined; predecessor: Pointer }
  queryAnswered: { answer: ChordAnswerMessage }
  operationTimedOut: FactWithoutFields
  requestAcknowledged: { request: PendingChordRequest; from: DhtId }
  lateReplyIgnored: { from: DhtId }
}>

/** `index`, `first` and `last` count from 0. `firstFinger` (0 or 1) is added to them for display. */
export type ChordFingerFact = FactUnionFromTable<{
  fixFingersRefused: FactWithoutFields
  /** `isContinued` is true if the node has just set the previous fingers, in the same step. */
  fingerLookupStarted: { index: number; start: DhtId; firstFinger: number; isContinued: boolean }
  fingerSent: { query: ChordQuery; finger: DhtId }
  fingersChanged: { first: number; last: number; firstFinger: number; finger: DhtId; before: Ids }
  fingersKept: { first: number; last: number; firstFinger: number; finger: DhtId }
  lateFingerIgnored: { index: number; firstFinger: number }
}>

export type ChordMaintenanceFact = FactUnionFromTable<{
  timersStarted: FactWithoutFields
  procedureStarted: { procedure: ChordMaintenanceProcedure } & Periodic
  procedureSkipped: { procedure: ChordMaintenanceProcedure; reason: 'noOtherNode' | 'partOfStabilize' } & Periodic
  stabilizeRefused: { reason: 'noSuccessor' | 'busy'; isCorrected: boolean }
  predecessorRequested: { successor: DhtId; isCorrected: boolean }
  predecessorSent: { to: DhtId; predecessor: Pointer; list: Ids | undefined } & Periodic
  /**
   * `x` is the predecessor of `successor`, which was the successor before the step. `list` is the new successor list.
   */
  stabilized: {
    x: Pointer
    successor: DhtId
    isBetween: boolean
    isListChanged: boolean
    list: Ids
    options: StabilizeOptions
  }
  notified: { candidate: DhtId; predecessor: Pointer; isCloser: boolean; adoptsOnlyIfNil: boolean } & Periodic
  predecessorChanged: { from: Pointer; to: DhtId; isOldDead: boolean }
  successorListRequested: { successor: DhtId }
  successorListSent: { to: DhtId; list: Ids } & Periodic
  successorListCopied: { before: Ids; after: Ids; isChanged: boolean } & Periodic
  formerSuccessorIgnored: { from: DhtId; about: 'predecessor' | 'successors' }
  successorPinged: { successor: DhtId }
  predecessorPinged: { predecessor: DhtId } & Periodic
  pingAnswered: { from: DhtId }
  requestTimedOut: {
    to: DhtId
    outcome?: 'noLongerSuccessor' | 'noLongerPredecessor' | 'noBackup' | 'predecessorKept'
  }
  successorDropped: { dead: DhtId; next: DhtId }
  predecessorDropped: { dead: DhtId }
}>

/** The facts that only Zave's corrected maintenance reports. */
export type ZaveChordFact = FactUnionFromTable<{
  successorListAdopted: {
    source: 'successor' | 'closerSuccessor'
    list: Ids
    isChanged: boolean
    isSuccessorChanged: boolean
  } & Periodic
  closerSuccessorTested: { x: Pointer; successor: DhtId; isCloser: boolean }
  closerSuccessorTimedOut: { to: DhtId }
  rectifyRequested: { successor: DhtId }
  candidateTested: { candidate: DhtId; predecessor: Pointer; isCloser: boolean }
  candidateRejected: { predecessor: DhtId } & Periodic
  predecessorChallenged: { candidate: DhtId; predecessor: DhtId }
  predecessorTimedOut: { to: DhtId }
  deadSuccessorRemoved: { dead: DhtId; list: Ids }
  deadEntriesRemoved: { list: Ids }
  replyDeferred: { to: DhtId; isAskedToWait: boolean }
  timeoutExtended: { by: DhtId }
  requestAbandoned: { to: DhtId }
}>

export type ChordMembershipFact = FactUnionFromTable<{
  ringCreated: FactWithoutFields
  joinRequested: { via: DhtId }
  joinRangeTested: { joining: DhtId; successor: DhtId; isInside: boolean }
  joinForwarded: { hop: ChordHopWithTestedFingers }
  joinAnswered: { joining: DhtId; successor: DhtId; includesList: boolean }
  repeatedJoinReplyIgnored: FactWithoutFields
  /** `needsList` is true if the node adopts the successor only after it has copied that node's list. */
  successorFound: { successor: DhtId; needsList: boolean }
  joinedWithList: { list: Ids }
  joinTimedOut: { successor: DhtId }
  ignoredBeforeJoin: { message: ChordMessage }
  leaveStarted: FactWithoutFields
  leaveSentToSuccessor: { successor: DhtId; hasOnlyKeys: boolean }
  leaveSentToPredecessor: { predecessor: DhtId }
  /** `changes` has the new value of each pointer that changed. */
  neighborLeft: { gone: DhtId; changes: { predecessor?: Pointer; successor?: Pointer; list?: Ids } }
}>

export type ChordStorageFact = FactUnionFromTable<{
  /** `cause` is `put` if a user's write arrived at this node, although the key belongs to this node's predecessor. */
  keysTransferred: { keys: ChordKeyValueStore; to: DhtId; cause: 'newOwner' | 'put' }
  keysReceived: { keys: ChordKeyValueStore; from: DhtId }
  keysInherited: { keys: ChordKeyValueStore }
  keysRefused: FactWithoutFields
  replicasSent: { keys: ChordKeyValueStore; holders: Ids }
  replicasReceived: { keys: ChordKeyValueStore; from: DhtId; isNew: boolean }
  replicasReleased: { dropped: Ids; from: DhtId }
}>

export type ChordFact =
  | DhtFact
  | ChordLookupFact
  | ChordFingerFact
  | ChordMaintenanceFact
  | ZaveChordFact
  | ChordMembershipFact
  | ChordStorageFact

export type ChordContext = DhtContext<ChordMessage, ChordTimer, ChordFact>
export type ChordRole = Role<ChordState, ChordMessage, ChordTimer, ChordCommand, ChordFact>
