import type { RaftElectionCause, RaftElectionFact } from '../../protocols/raft/facts.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import {
  explainStaleTermCheck,
  formatRaftTermChange,
  formatServerTally,
  formatServerTallyWithNoun,
  raftMessageInSentence,
} from './phrases.ts'

/** The pseudocode procedure that handles each kind of message. */
const PROCEDURES = {
  requestVote: 'vote',
  requestPreVote: 'probe',
  vote: 'count',
  preVote: 'count',
  appendEntries: 'append',
  installSnapshot: 'install',
  appended: 'commit',
}

function describeCause(cause: RaftElectionCause, ballot: 'vote' | 'pre-vote'): string {
  if (cause === 'timeout') return 'reaches its election timeout'
  return cause === 'onlyMember' ? 'is the only member' : `has ${ballot}s from ${formatServerTallyWithNoun(cause)}`
}

export const raftElectionSentences: SentencesByFactKind<RaftElectionFact, string> = {
  termCompared({ message: { kind, term }, from, currentTerm, wasLeader }, self) {
    const procedure = PROCEDURES[kind]
    const outcome = term > currentTerm
    return {
      line: `${procedure}.newer`,
      value: `${term} > ${currentTerm}`,
      outcome,
      // Describe the term change here only if a reply caused it. If a request caused it, the sentence about that
      // request already mentions the new term.
      says:
        outcome && (procedure === 'count' || procedure === 'commit')
          ? say`Server ${nodeInSentence(self)} receives a reply from ${nodeInSentence(from)} and ${changedValueInSentence(formatRaftTermChange({ term, wasLeader }))}`
          : undefined,
    }
  },
  steppedDown: () => [],

  nonMemberTimedOut: (_, self) => ({
    says: say`Server ${nodeInSentence(self)} times out but starts no election, because it is not a cluster member`,
  }),
  preVoteStarted: ({ currentTerm }, self) => ({
    line: 'timeout.probe',
    says: say`Server ${nodeInSentence(self)} times out, but stays in term ${currentTerm} until it knows that it could win an election`,
  }),
  becameCandidate: ({ term, cause }, self) => [
    { line: 'timeout.term', value: String(term) },
    {
      line: 'timeout.self',
      says: say`Server ${nodeInSentence(self)} ${describeCause(cause, 'pre-vote')} and ${changedValueInSentence(`becomes a candidate in term ${term}`)}`,
    },
    { line: 'timeout.ask' },
  ],
  votesRequested: ({ request, receivers }) => ({
    sends: say`${request.kind === 'requestVote' ? 'votes for itself and ' : ''}sends ${raftMessageInSentence(request)} to ${receivers ? receivers.join(', ') || 'no server' : 'the others'}`,
  }),
  nonMemberIgnored: ({ candidateId }, self) => ({
    says: say`Server ${nodeInSentence(self)} ignores the RequestVote from ${nodeInSentence(candidateId)}: it already has a leader and does not know ${nodeInSentence(candidateId)} as a cluster member`,
  }),
  voteDecided({ candidateId, term, reply, termChange, votedFor, logs, refusal }, self) {
    const notes = [explainStaleTermCheck('vote', term, reply.term)]
    if (votedFor !== undefined && refusal !== 'staleTerm')
      notes.push({ line: 'vote.once', value: String(votedFor), outcome: refusal !== 'alreadyVoted' })
    if (logs && (refusal === undefined || refusal === 'logBehind'))
      notes.push({ line: 'vote.complete', value: `${logs.by} ${logs.candidate} ≥ ${logs.own}`, outcome: !refusal })
    const change = termChange ? formatRaftTermChange(termChange) : ''
    const reasons = {
      staleTerm: `the request is from term ${term}, but the current term is ${reply.term}`,
      alreadyVoted: `it already voted for ${votedFor === self ? 'itself' : votedFor} in term ${reply.term}`,
      logBehind: `its own log is more up-to-date (last entry’s ${logs?.by} ${logs?.own} > ${logs?.candidate})`,
    }
    return notes.concat({
      line: refusal ? 'vote.refuse' : 'vote.grant',
      says: refusal
        ? say`Server ${nodeInSentence(self)} ${change && `${change} but `}refuses to vote for ${nodeInSentence(candidateId)}: ${reasons[refusal]}`
        : say`Server ${nodeInSentence(self)} receives RequestVote${change && `, ${change}`} and ${changedValueInSentence(`votes for candidate ${candidateId}`)}`,
      sends: say`replies with ${raftMessageInSentence(reply)}`,
    })
  },
  preVoteDecided: ({ candidateId, reply, hasLiveLeader }, self) => [
    { line: 'probe.loyal', value: 'leader alive', outcome: hasLiveLeader },
    {
      line: hasLiveLeader ? undefined : 'probe.grant',
      says: reply.voteGranted
        ? say`Server ${nodeInSentence(self)} grants the pre-vote: it would vote for ${nodeInSentence(candidateId)} in a real election`
        : say`Server ${nodeInSentence(self)} refuses the pre-vote for ${nodeInSentence(candidateId)}, because ${hasLiveLeader ? 'the current leader is still alive' : 'its own term or log is newer'}`,
      sends: say`replies with ${raftMessageInSentence(reply)}`,
    },
  ],
  lateVoteIgnored: ({ voter }, self) => ({
    says: say`Server ${nodeInSentence(self)} ignores the reply from ${nodeInSentence(voter)}, because that round of voting is over`,
  }),
  voteCounted({ voter, reply: { kind, voteGranted }, votes, wins }, self) {
    const ballot = kind === 'vote' ? 'vote' : 'pre-vote'
    const count = `${ballot}s from ${formatServerTallyWithNoun(votes)}`
    return {
      line: 'count.majority',
      value: formatServerTally(votes),
      outcome: wins,
      says: wins
        ? undefined
        : say`${kind === 'vote' ? 'Candidate' : 'Server'} ${nodeInSentence(self)} ${voteGranted ? 'receives' : 'does not get'} the ${ballot} of ${nodeInSentence(voter)}. It has ${voteGranted ? changedValueInSentence(count) : count}, which is not enough to win`,
    }
  },
  becameLeader: ({ term, cause, nextIndex }, self) => [
    {
      line: 'count.lead',
      says: say`Candidate ${nodeInSentence(self)} ${describeCause(cause, 'vote')} and ${changedValueInSentence(`becomes leader of term ${term}`)}`,
    },
    { line: 'count.next', value: String(nextIndex) },
  ],
  noopAppended: ({ isRule }) => ({ line: isRule ? 'count.noop' : undefined, sends: say`appends a no-op entry` }),
}
