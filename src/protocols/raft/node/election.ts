import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { describeCountTowardMajority, raftMessageLabel } from '../labels.ts'
import {
  appendLogEntry,
  formatCountTowardMajority,
  hasMajorityInConfiguration,
  lastLogIndex,
  lastLogTerm,
  latestConfiguration,
  votersInConfiguration,
} from '../log.ts'
import { raftMilestones } from '../milestones.ts'
import type { RaftElectionOptions, RaftMessageOfKind, RaftServerState, RaftStepContext } from '../state.ts'
import { processPendingLeaderWork } from './leader.ts'
import { broadcastAppendEntries } from './replication.ts'
import { cancelLeaderAliveTimer, isStaleTerm, resetRaftServerTimer, updateTerm } from './termsAndTimers.ts'

type VoteRequest = RaftMessageOfKind<'requestVote' | 'requestPreVote'>

/**
 * Starts an election (§5.2), unless the server is not a cluster member. A removed server still counts as a member until
 * the entry that removes it is committed, because the cluster may need it to commit that entry.
 */
export function onElectionTimeout(turn: RaftStepContext, campaign: RaftElectionOptions): void {
  const { s, self, ctx, settings } = turn
  const canBeCandidate = [lastLogIndex(s), s.commitIndex].some((index) =>
    votersInConfiguration(latestConfiguration(s, settings.servers, index)).includes(self),
  )
  s.leaderId = null
  cancelLeaderAliveTimer(turn)
  if (!canBeCandidate)
    return ctx.announce?.({
      routine: true,
      says: say`Server ${nodeInSentence(self)} times out but starts no election, because it is not a cluster member`,
    })
  s.campaign = campaign
  if (!settings.preVote) return startElection(turn, 'reaches its election timeout')
  s.role = 'precandidate'
  ctx.explain?.({
    line: 'timeout.probe',
    says: say`Server ${nodeInSentence(self)} times out, but stays in term ${s.currentTerm} until it knows that it could win an election`,
  })
  requestVotes(turn, 'requestPreVote', s.currentTerm + 1)
}

function startElection(turn: RaftStepContext, reason: string): void {
  const { s, self, ctx } = turn
  s.role = 'candidate'
  s.currentTerm++
  s.votedFor = self
  ctx.announce?.({
    line: 'timeout.term',
    value: String(s.currentTerm),
    milestone: raftMilestones.becomeCandidate(self, s.currentTerm),
  })
  ctx.explain?.({
    line: 'timeout.self',
    says: say`Server ${nodeInSentence(self)} ${reason} and ${changedValueInSentence(`becomes a candidate in term ${s.currentTerm}`)}`,
  })
  ctx.explain?.({ line: 'timeout.ask' })
  requestVotes(turn, 'requestVote', s.currentTerm)
}

function requestVotes(turn: RaftStepContext, kind: VoteRequest['kind'], term: number): void {
  const { s, self, ctx, settings } = turn
  const configuration = latestConfiguration(s, settings.servers)
  const { reaches } = s.campaign
  s.votes = [self]
  resetRaftServerTimer(turn)
  if (hasMajorityInConfiguration(configuration, (name) => name === self)) return winElection(turn, 'is the only member')
  const request = { kind, term, lastLogIndex: lastLogIndex(s), lastLogTerm: lastLogTerm(s) }
  const others = votersInConfiguration(configuration).filter(
    (name) => name !== self && (reaches?.includes(name) ?? true),
  )
  for (const name of others) ctx.send(name, request)
  ctx.explain?.({
    sends: say`${kind === 'requestVote' ? 'votes for itself and ' : ''}sends ${messageInSentence(raftMessageLabel(request))} to ${reaches ? others.join(', ') || 'no server' : 'the others'}`,
  })
}

/** §5.4.1: the log with the later last term is more up-to-date. If the terms are equal, the longer log is. */
function compareLogs(
  s: RaftServerState,
  candidate: VoteRequest,
): { readonly what: string; readonly its: number; readonly own: number } {
  return candidate.lastLogTerm === lastLogTerm(s)
    ? { what: 'index', its: candidate.lastLogIndex, own: lastLogIndex(s) }
    : { what: 'term', its: candidate.lastLogTerm, own: lastLogTerm(s) }
}

export function onRequestVote(turn: RaftStepContext, request: VoteRequest, candidate: string): void {
  const { s, self, ctx, settings } = turn
  // Ignore a candidate that is not a member while there is a leader (§6). A removed server gets no heartbeats, so it
  // would keep starting elections and forcing leaders to step down.
  //
  // A candidate with a newer log is not ignored. Its log may contain the entry that made it a member.
  const { its, own } = compareLogs(s, request)
  if (
    s.leaderId !== null &&
    its <= own &&
    !votersInConfiguration(latestConfiguration(s, settings.servers)).includes(candidate)
  )
    return ctx.explain?.({
      says: say`Server ${nodeInSentence(self)} ignores the RequestVote from ${nodeInSentence(candidate)}: it already has a leader and does not know ${nodeInSentence(candidate)} as a cluster member`,
    })
  const termChange = updateTerm(turn, request.term, 'vote')
  const refusal = voteRefusalReason(turn, request, candidate)
  if (refusal === undefined) {
    s.votedFor = candidate
    resetRaftServerTimer(turn)
  }
  const answer = { kind: 'vote', term: s.currentTerm, voteGranted: refusal === undefined } as const
  ctx.send(candidate, answer)
  ctx.explain?.(
    refusal === undefined
      ? {
          line: 'vote.grant',
          says: say`Server ${nodeInSentence(self)} receives RequestVote${termChange && `, ${termChange}`} and ${changedValueInSentence(`votes for candidate ${candidate}`)}`,
          sends: say`replies with ${messageInSentence(raftMessageLabel(answer))}`,
        }
      : {
          line: 'vote.refuse',
          says: say`Server ${nodeInSentence(self)} ${termChange && `${termChange} but `}refuses to vote for ${nodeInSentence(candidate)}: ${refusal}`,
          sends: say`replies with ${messageInSentence(raftMessageLabel(answer))}`,
        },
  )
}

function voteRefusalReason(turn: RaftStepContext, request: VoteRequest, candidate: string): string | undefined {
  const {
    s,
    self,
    ctx,
    settings: { code },
  } = turn
  if (isStaleTerm(turn, request.term, 'vote'))
    return `the request is from term ${request.term}, but the current term is ${s.currentTerm}`
  if (code.has('vote.once')) {
    const isFree = s.votedFor === null || s.votedFor === candidate
    ctx.explain?.({ line: 'vote.once', value: String(s.votedFor), outcome: isFree })
    if (!isFree) return `it already voted for ${s.votedFor === self ? 'itself' : s.votedFor} in term ${s.currentTerm}`
  }
  if (!code.has('vote.complete')) return undefined
  const { what, its, own } = compareLogs(s, request)
  ctx.explain?.({ line: 'vote.complete', value: `${what} ${its} ≥ ${own}`, outcome: its >= own })
  return its >= own ? undefined : `its own log is more up-to-date (last entry’s ${what} ${own} > ${its})`
}

/** Handles a PreVote request (Ongaro's dissertation, §9.6). The reply is not binding and changes no state. */
export function onRequestPreVote(
  { s, self, ctx, settings }: RaftStepContext,
  request: VoteRequest,
  candidate: string,
): void {
  const hasLiveLeader = s.role === 'leader' || s.loyalty !== null
  const { its, own } = compareLogs(s, request)
  const isBehind = request.term <= s.currentTerm || (its < own && settings.code.has('vote.complete'))
  const answer = {
    kind: 'preVote',
    term: hasLiveLeader || isBehind ? s.currentTerm : request.term,
    voteGranted: !hasLiveLeader && !isBehind,
  } as const
  ctx.send(candidate, answer)
  ctx.explain?.({ line: 'probe.loyal', value: 'leader alive', outcome: hasLiveLeader })
  ctx.explain?.({
    ...(!hasLiveLeader && { line: 'probe.grant' }),
    says: hasLiveLeader
      ? say`Server ${nodeInSentence(self)} refuses the pre-vote for ${nodeInSentence(candidate)}, because the current leader is still alive`
      : isBehind
        ? say`Server ${nodeInSentence(self)} refuses the pre-vote for ${nodeInSentence(candidate)}, because its own term or log is newer`
        : say`Server ${nodeInSentence(self)} grants the pre-vote: it would vote for ${nodeInSentence(candidate)} in a real election`,
    sends: say`replies with ${messageInSentence(raftMessageLabel(answer))}`,
  })
}

export function onVoteReply(
  turn: RaftStepContext,
  { kind, term, voteGranted }: RaftMessageOfKind<'vote' | 'preVote'>,
  voter: string,
): void {
  const { s, self, ctx, settings } = turn
  // A granted pre-vote carries the term of the planned election, which has not started yet. The server must not adopt
  // that term.
  const isAhead = kind === 'preVote' && voteGranted
  const termChange = isAhead ? '' : updateTerm(turn, term, 'count')
  if (termChange)
    return ctx.explain?.({
      says: say`Server ${nodeInSentence(self)} receives a reply from ${nodeInSentence(voter)} and ${changedValueInSentence(termChange)}`,
    })
  if (s.role !== (kind === 'vote' ? 'candidate' : 'precandidate') || term !== s.currentTerm + Number(isAhead))
    return ctx.announce?.({
      routine: true,
      says: say`Server ${nodeInSentence(self)} ignores the reply from ${nodeInSentence(voter)}, because that round of voting is over`,
    })
  if (voteGranted && !s.votes.includes(voter)) s.votes.push(voter)
  const configuration = latestConfiguration(s, settings.servers)
  const hasVoted = (name: string) => s.votes.includes(name)
  const wins = hasMajorityInConfiguration(configuration, hasVoted)
  const ballot = kind === 'vote' ? 'vote' : 'pre-vote'
  const votes = `${ballot}s from ${describeCountTowardMajority(configuration, hasVoted)}`
  ctx.explain?.({ line: 'count.majority', value: formatCountTowardMajority(configuration, hasVoted), outcome: wins })
  if (wins) winElection(turn, `has ${votes}`)
  else
    ctx.explain?.({
      says: say`${kind === 'vote' ? 'Candidate' : 'Server'} ${nodeInSentence(self)} ${voteGranted ? 'receives' : 'does not get'} the ${ballot} of ${nodeInSentence(voter)}. It has ${voteGranted ? changedValueInSentence(votes) : votes}, which is not enough to win`,
    })
}

function winElection(turn: RaftStepContext, reason: string): void {
  const { s, self, ctx, settings } = turn
  if (s.role === 'precandidate') return startElection(turn, reason)
  s.role = 'leader'
  s.leaderId = self
  ctx.announce?.({
    line: 'count.lead',
    says: say`Candidate ${nodeInSentence(self)} ${reason} and ${changedValueInSentence(`becomes leader of term ${s.currentTerm}`)}`,
    milestone: raftMilestones.becomeLeader(self, s.currentTerm),
  })
  Object.assign(s, initialLeaderProgress(s, self, settings.servers))
  ctx.explain?.({ line: 'count.next', value: String(lastLogIndex(s) + 1) })
  if (settings.noop || s.campaign.noop) {
    appendLogEntry(s, { command: { do: 'noop' } })
    ctx.explain?.({ ...(settings.noop && { line: 'count.noop' }), sends: say`appends a no-op entry` })
  }
  resetRaftServerTimer(turn)
  broadcastAppendEntries(turn, 'count.tell')
  processPendingLeaderWork(turn)
}

/**
 * Returns a new leader's `nextIndex` and `matchIndex`. The leader optimistically assumes that every log matches its
 * own, but has confirmed nothing.
 */
export function initialLeaderProgress(
  s: RaftServerState,
  self: string,
  servers: readonly string[],
): Pick<RaftServerState, 'nextIndex' | 'matchIndex'> {
  const forEveryPeer = (index: number) =>
    Object.fromEntries(servers.filter((name) => name !== self).map((name) => [name, index]))
  return { nextIndex: forEveryPeer(lastLogIndex(s) + 1), matchIndex: forEveryPeer(0) }
}
