import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { Address, HandlerContext, Role } from '../../engine/kernel/role.ts'
import type {
  RaftClientRequest,
  RaftClusterMembership,
  RaftCommand,
  RaftLogEntry,
  RaftMessage,
  RaftMessageOfKind,
  RaftRequestId,
  RaftServerState,
  RaftSettings,
  RaftTimer,
} from './state.ts'

/** The servers that count toward a majority of a configuration, because they have voted or store an entry. */
export interface ServersCountedTowardMajority {
  readonly configuration: RaftClusterMembership
  readonly servers: readonly string[]
}

/**
 * Describes how a message with a higher term changed a server: the new term, and whether the server was leader before.
 */
export interface RaftTermChange {
  readonly term: number
  readonly wasLeader: boolean
}

/** The last entries of a candidate's log and of the voter's log, compared by their terms or else by their indexes. */
export interface CandidateAndVoterLogComparison {
  readonly by: 'term' | 'index'
  readonly candidate: number
  readonly own: number
}

/**
 * The reason why a server becomes candidate or leader: its timeout, being the only member, or a majority of the
 * (pre-)votes.
 */
export type RaftElectionCause = 'timeout' | 'onlyMember' | ServersCountedTowardMajority

/** The reason why a leader sends AppendEntries to all followers. */
export type RaftBroadcastCause =
  'elected' | 'clientRequest' | 'changeRequest' | 'nextConfiguration' | 'finalConfiguration'

/** The effect of AppendEntries or InstallSnapshot on the receiver's log. `index` is the index in its reply. */
export type FollowerLogUpdateOutcome = { readonly index: number } & (
  | { readonly outcome: 'staleTerm' }
  | { readonly outcome: 'snapshotKnown' }
  | { readonly outcome: 'snapshotLoaded'; readonly keptEntries: number }
  | { readonly outcome: 'mismatch'; readonly ownTerm: number | undefined }
  | {
      readonly outcome: 'match'
      readonly checksMatch: boolean
      /** The index of the first entry that the follower appended. Undefined if its log already had all the entries. */
      readonly firstNewIndex: number | undefined
      readonly oldLastIndex: number
      readonly oldCommitIndex: number
    }
)

export type RaftVoteRefusalReason = 'staleTerm' | 'alreadyVoted' | 'logBehind'

export type RaftElectionFact = FactUnionFromTable<{
  termCompared: {
    message: Extract<RaftMessage, { term: number }>
    from: string
    currentTerm: number
    wasLeader: boolean
  }
  steppedDown: FactWithoutFields

  nonMemberTimedOut: FactWithoutFields
  preVoteStarted: { currentTerm: number }
  becameCandidate: { term: number; cause: RaftElectionCause }
  /** `receivers` is present if the user restricted the request to some servers. */
  votesRequested: { request: RaftMessage; receivers: readonly string[] | undefined }
  nonMemberIgnored: { candidateId: string }
  /**
   * `votedFor` is the server's vote before this request, and `logs` compares the candidate's log with its own. Each
   * field is undefined if the user has disabled the corresponding check.
   */
  voteDecided: {
    candidateId: string
    term: number
    reply: RaftMessageOfKind<'vote'>
    termChange: RaftTermChange | undefined
    votedFor: string | null | undefined
    logs: CandidateAndVoterLogComparison | undefined
    refusal: RaftVoteRefusalReason | undefined
  }
  preVoteDecided: { candidateId: string; reply: RaftMessageOfKind<'preVote'>; hasLiveLeader: boolean }
  lateVoteIgnored: { voter: string }
  voteCounted: {
    voter: string
    reply: RaftMessageOfKind<'vote' | 'preVote'>
    votes: ServersCountedTowardMajority
    wins: boolean
  }
  becameLeader: { term: number; cause: RaftElectionCause; nextIndex: number }
  /**
   * A new leader appended a no-op entry. `isRule` is true if the configuration requires this of every new leader. It is
   * false if the scenario's `timeout` action requested it for this election only.
   */
  noopAppended: { isRule: boolean }
}>

export type RaftReplicationFact = FactUnionFromTable<{
  leaderMessageHandled: {
    leaderId: string
    message: RaftMessageOfKind<'appendEntries' | 'installSnapshot'>
    reply: RaftMessageOfKind<'appended'>
    termChange: RaftTermChange | undefined
    checksTerm: boolean
    isNewLeader: boolean
    update: FollowerLogUpdateOutcome
  }

  requestRedirected: { client: string; role: RaftServerState['role']; redirect: RaftMessage }
  /** `isDuplicate` is undefined if the user has disabled the check for duplicates. */
  requestAccepted: RaftRequestId & { isDuplicate: boolean | undefined }
  changeRequested: FactWithoutFields
  readQueued: { asked: RaftClientRequest }
  commandAppended: { asked: RaftClientRequest; index: number }
  clientAnswered: { client: string; reply: RaftMessage }
  entriesSent: { follower: string; message: RaftMessage }
  entriesBroadcast: { cause: RaftBroadcastCause; messages: readonly RaftMessage[] }
  heartbeatsSent: FactWithoutFields
  nextIndexLowered: { follower: string; nextIndex: number }
  leadershipConfirmed: { follower: string }
  redundantReplyReceived: { follower: string }
  matchIndexRaised: { follower: string; index: number; isCommitted: boolean }
  /** `entryTerm` is undefined if the user has disabled the rule that a leader commits only entries of its own term. */
  replicasCounted: {
    index: number
    holders: ServersCountedTowardMajority
    isOnMajority: boolean
    entryTerm: number | undefined
    currentTerm: number
    oldCommitIndex: number
    commits: boolean
  }
}>

/** The facts that a server reports about membership changes, snapshots, timers and recovery. */
export type RaftServerFact = FactUnionFromTable<{
  changePostponed: { currentTerm: number }
  configurationAppended: { command: Extract<RaftLogEntry['command'], { do: 'configure' }>; cause: RaftBroadcastCause }
  removedFromCluster: FactWithoutFields
  snapshotRequested: FactWithoutFields
  snapshotTaken: { lastIncludedIndex: number }

  leaderPresumedDead: FactWithoutFields
  commandIgnored: { verb: 'timeout' | 'replicate' }
  replicationRequested: { sent: RaftMessage['kind'] }
  timerSwitched: { isHeld: boolean; isLeader: boolean }
  pauseRequested: FactWithoutFields
  paused: FactWithoutFields
  resumed: Pick<RaftServerState, 'role' | 'currentTerm'>
  /** `votedFor` is undefined if the user has disabled the pseudocode line that restores the vote from disk. */
  restarted: { currentTerm: number; votedFor: string | null | undefined }
}>

export type RaftClientFact = FactUnionFromTable<{
  requestQueued: { asked: RaftClientRequest; awaitedSeq: number }
  requestStarted: { seq: number }
  requestSent: { asked: RaftClientRequest; server: string; seq: number; isRetry: boolean }
  requestTimedOut: { after_ms: number }
  requestAbandoned: { asked: RaftClientRequest }
  redirectReceived: { from: Address; leaderId: string | null }
  replyReceived: { from: Address; asked: RaftClientRequest; value: string | null }
  replyIgnored: FactWithoutFields
  retryTimerSwitched: { isHeld: boolean }
}>

export type RaftFact = RaftElectionFact | RaftReplicationFact | RaftServerFact | RaftClientFact

export type RaftContext = HandlerContext<RaftMessage, RaftTimer, RaftFact>
export type RaftServerOrClientRole<S> = Role<S, RaftMessage, RaftTimer, RaftCommand, RaftFact>

/** The server and its environment during one step. Every rule receives this object. */
export interface RaftServerHandlerContext {
  readonly s: RaftServerState
  readonly self: string
  readonly ctx: RaftContext
  readonly settings: RaftSettings
}
