import { createRecord, withoutItem } from '../../../engine/text/collections.ts'
import type {
  CandidateAndVoterLogComparison,
  RaftElectionCause,
  RaftServerHandlerContext,
  RaftVoteRefusalReason,
} from '../facts.ts'
import {
  appendLogEntry,
  hasMajorityInConfiguration,
  lastLogIndex,
  lastLogTerm,
  latestClusterConfiguration,
  votersInConfiguration,
} from '../log.ts'
import type { RaftElectionOptionsFromScenario, RaftMessageOfKind, RaftServerState } from '../state.ts'
import { processPendingLeaderWork } from './leader.ts'
import { broadcastAppendEntries } from './replication.ts'
import { cancelLeaderAliveTimer, resetElectionOrHeartbeatTimer, updateTerm } from './termsAndTimers.ts'

type VoteRequest = RaftMessageOfKind<'requestVote' | 'requestPreVote'>

/**
 * Starts an election (§5.2), unless the server is not a cluster member. A removed server still counts as a member until
 * the entry that removes it is committed, because the cluster may need it to commit that entry.
 */
export function onElectionTimeout(step: RaftServerHandlerContext, campaign: RaftElectionOptionsFromScenario): void {
  const { s, self, ctx, settings } = step
  const canBeCandidate = [lastLogIndex(s), s.commitIndex].some((index) =>
    votersInConfiguration(latestClusterConfiguration(s, settings.servers, index)).includes(self),
  )
  s.leaderId = null
  cancelLeaderAliveTimer(step)
  if (!canBeCandidate) return ctx.note?.({ kind: 'nonMemberTimedOut' })
  s.campaign = campaign
  if (!settings.preVote) return startElection(step, 'timeout')
  s.role = 'precandidate'
  ctx.note?.({ kind: 'preVoteStarted', currentTerm: s.currentTerm })
  requestVotes(step, 'requestPreVote', s.currentTerm + 1)
}

/** On conversion to candidate: increment currentTerm, vote for self, and send RequestVote to all other servers. */
function startElection(step: RaftServerHandlerContext, cause: RaftElectionCause): void {
  const { s, self, ctx } = step
  s.role = 'candidate'
  s.currentTerm++
  s.votedFor = self
  ctx.note?.({ kind: 'becameCandidate', term: s.currentTerm, cause })
  requestVotes(step, 'requestVote', s.currentTerm)
}

function requestVotes(step: RaftServerHandlerContext, kind: VoteRequest['kind'], term: number): void {
  const { s, self, ctx, settings } = step
  const configuration = latestClusterConfiguration(s, settings.servers)
  const { reaches } = s.campaign
  s.votes = [self]
  resetElectionOrHeartbeatTimer(step)
  if (hasMajorityInConfiguration(configuration, (name) => name === self)) return winElection(step, 'onlyMember')
  const request = { kind, term, lastLogIndex: lastLogIndex(s), lastLogTerm: lastLogTerm(s) }
  const others = votersInConfiguration(configuration).filter(
    (name) => name !== self && (reaches?.includes(name) ?? true),
  )
  for (const name of others) ctx.send(name, request)
  ctx.note?.({ kind: 'votesRequested', request, receivers: reaches && others })
}

/**
 * Compares a candidate's log with the voter's log (§5.4.1). The log whose last entry has the later term is more
 * up-to-date. If these terms are equal, the longer log is more up-to-date.
 */
const compareLogs = (s: RaftServerState, request: VoteRequest): CandidateAndVoterLogComparison =>
  request.lastLogTerm === lastLogTerm(s)
    ? { by: 'index', candidate: request.lastLogIndex, own: lastLogIndex(s) }
    : { by: 'term', candidate: request.lastLogTerm, own: lastLogTerm(s) }

/** Handles RequestVote. The numbered comments quote the "receiver implementation" in figure 2 of the paper. */
export function onRequestVote(step: RaftServerHandlerContext, request: VoteRequest, candidateId: string): void {
  const { s, ctx, settings } = step
  const { term } = request
  if (isDisruptive(step, request, candidateId)) return ctx.note?.({ kind: 'nonMemberIgnored', candidateId })
  const termChange = updateTerm(step, request, candidateId)
  const votedFor = settings.code.has('vote.once') ? s.votedFor : undefined
  const logs = settings.code.has('vote.complete') ? compareLogs(s, request) : undefined
  let refusal: RaftVoteRefusalReason | undefined
  // 1. Reply false if term < currentTerm.
  if (term < s.currentTerm) refusal = 'staleTerm'
  // 2. If votedFor is null or candidateId, and the candidate's log is at least as up-to-date, grant the vote.
  else if (votedFor && votedFor !== candidateId) refusal = 'alreadyVoted'
  else if (logs && logs.candidate < logs.own) refusal = 'logBehind'
  else {
    s.votedFor = candidateId
    resetElectionOrHeartbeatTimer(step)
  }
  const reply = { kind: 'vote', term: s.currentTerm, voteGranted: refusal === undefined } as const
  ctx.send(candidateId, reply)
  ctx.note?.({ kind: 'voteDecided', candidateId, term, reply, termChange, votedFor, logs, refusal })
}

/**
 * Whether to ignore a candidate because it is not a member and the cluster already has a leader (§6). A removed server
 * gets no heartbeats, so it would keep starting elections and forcing leaders to step down.
 *
 * A candidate with a newer log is not disruptive. Its log may contain the entry that made it a member.
 */
function isDisruptive({ s, settings }: RaftServerHandlerContext, request: VoteRequest, candidateId: string): boolean {
  const { candidate, own } = compareLogs(s, request)
  return (
    s.leaderId !== null &&
    candidate <= own &&
    !votersInConfiguration(latestClusterConfiguration(s, settings.servers)).includes(candidateId)
  )
}

/** Handles a PreVote request (Ongaro's dissertation, §9.6). The reply is not binding and changes no state. */
export function onRequestPreVote(
  { s, ctx, settings }: RaftServerHandlerContext,
  request: VoteRequest,
  candidateId: string,
): void {
  const hasLiveLeader = s.role === 'leader' || s.loyalty !== null
  const { candidate, own } = compareLogs(s, request)
  const isBehind = request.term <= s.currentTerm || (candidate < own && settings.code.has('vote.complete'))
  const voteGranted = !hasLiveLeader && !isBehind
  const reply = { kind: 'preVote', term: voteGranted ? request.term : s.currentTerm, voteGranted } as const
  ctx.send(candidateId, reply)
  ctx.note?.({ kind: 'preVoteDecided', candidateId, reply, hasLiveLeader })
}

/** A candidate that receives votes from a majority of the servers becomes leader. */
export function onRequestVoteReply(
  step: RaftServerHandlerContext,
  reply: RaftMessageOfKind<'vote' | 'preVote'>,
  voter: string,
): void {
  const { s, ctx, settings } = step
  const { kind, term, voteGranted } = reply
  // A granted pre-vote carries the term of the planned election, which has not started yet. The server must not adopt
  // that term.
  const isAhead = kind === 'preVote' && voteGranted
  if (!isAhead && updateTerm(step, reply, voter)) return
  const electionTerm = isAhead ? s.currentTerm + 1 : s.currentTerm
  const isCampaigning = s.role === (kind === 'vote' ? 'candidate' : 'precandidate')
  if (!isCampaigning || term !== electionTerm) return ctx.note?.({ kind: 'lateVoteIgnored', voter })
  if (voteGranted && !s.votes.includes(voter)) s.votes.push(voter)
  const votes = { configuration: latestClusterConfiguration(s, settings.servers), servers: [...s.votes] }
  const wins = hasMajorityInConfiguration(votes.configuration, (name) => votes.servers.includes(name))
  ctx.note?.({ kind: 'voteCounted', voter, reply, votes, wins })
  if (wins) winElection(step, votes)
}

function winElection(step: RaftServerHandlerContext, cause: RaftElectionCause): void {
  const { s, self, ctx, settings } = step
  if (s.role === 'precandidate') return startElection(step, cause)
  s.role = 'leader'
  s.leaderId = self
  Object.assign(s, initialNextAndMatchIndexes(s, self, settings.servers))
  ctx.note?.({ kind: 'becameLeader', term: s.currentTerm, cause, nextIndex: lastLogIndex(s) + 1 })
  if (settings.noop || s.campaign.noop) {
    appendLogEntry(s, { command: { do: 'noop' } })
    ctx.note?.({ kind: 'noopAppended', isRule: settings.noop })
  }
  resetElectionOrHeartbeatTimer(step)
  broadcastAppendEntries(step, 'elected')
  processPendingLeaderWork(step)
}

/**
 * Returns a new leader's `nextIndex` and `matchIndex`. The leader optimistically assumes that every log matches its
 * own, but has confirmed nothing.
 */
export function initialNextAndMatchIndexes(
  s: RaftServerState,
  self: string,
  servers: readonly string[],
): Pick<RaftServerState, 'nextIndex' | 'matchIndex'> {
  const forEveryPeer = (index: number) => createRecord(withoutItem(servers, self), () => index)
  return { nextIndex: forEveryPeer(lastLogIndex(s) + 1), matchIndex: forEveryPeer(0) }
}
