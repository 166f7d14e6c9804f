import type { RaftBroadcastCause, RaftReplicationFact } from '../../protocols/raft/facts.ts'
import { formatRaftCommand, formatRaftMessageLabel, formatRaftRequestAsCall } from '../../protocols/raft/labels.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import { describeEffectsOfLeaderMessage } from './followerSentences.ts'
import { formatLogEntryRange, formatServerTally, formatServerTallyWithNoun, raftMessageInSentence } from './phrases.ts'

const withArticle = (label: string) => say`${label === 'heartbeat' ? 'a ' : ''}${messageInSentence(label)}`

/** The pseudocode line that sends AppendEntries to all followers, for each cause. */
export const RAFT_LINE_ID_BY_BROADCAST_CAUSE: Record<RaftBroadcastCause, string> = {
  elected: 'count.tell',
  clientRequest: 'serve.send',
  changeRequest: 'change.catchUp',
  nextConfiguration: 'change.next',
  finalConfiguration: 'change.finish',
}

export const raftReplicationSentences: SentencesByFactKind<RaftReplicationFact, string> = {
  leaderMessageHandled: describeEffectsOfLeaderMessage,

  requestRedirected: ({ client, role, redirect }, self) => ({
    line: 'serve.redirect',
    value: role,
    outcome: true,
    says: say`Server ${nodeInSentence(self)} is not the leader, so it cannot handle the request`,
    sends: say`sends ${raftMessageInSentence(redirect)} to client ${nodeInSentence(client)}`,
  }),
  requestAccepted: ({ client, seq, isDuplicate }, self) => [
    { line: 'serve.redirect', value: 'leader', outcome: false },
    isDuplicate === undefined
      ? {}
      : {
          line: 'serve.known',
          value: `seq ${seq}`,
          outcome: isDuplicate,
          says: isDuplicate
            ? say`Leader ${nodeInSentence(self)} detects a duplicate: it has already applied request ${seq} of client ${nodeInSentence(client)}`
            : undefined,
        },
  ],
  changeRequested: (_, self) => ({
    line: 'change.catchUp',
    says: say`Leader ${nodeInSentence(self)} is asked to change the membership`,
  }),
  readQueued: ({ asked }, self) => ({
    line: 'serve.read',
    says: say`Leader ${nodeInSentence(self)} does not add ${messageInSentence(formatRaftRequestAsCall(asked))} to its log, but must check that it is still the leader`,
  }),
  commandAppended: ({ asked, index }, self) => ({
    line: 'serve.append',
    value: `index ${index}`,
    says: say`Leader ${nodeInSentence(self)} ${changedValueInSentence(`appends ${formatRaftCommand(asked)}`)} to its log as entry ${index}`,
  }),
  clientAnswered: ({ client, reply }) => ({
    sends: say`sends ${raftMessageInSentence(reply)} to ${nodeInSentence(client)}`,
  }),
  entriesSent: ({ follower, message }) => ({
    sends: say`sends ${withArticle(formatRaftMessageLabel(message))} to ${nodeInSentence(follower)}`,
  }),
  entriesBroadcast({ cause, messages }) {
    const [label = '', ...others] = new Set(messages.map(formatRaftMessageLabel))
    return {
      line: RAFT_LINE_ID_BY_BROADCAST_CAUSE[cause],
      sends: say`sends ${others.length === 0 ? withArticle(label) : 'AppendEntries'} to its followers`,
    }
  },
  heartbeatsSent: (_, self) => ({
    line: 'send.entries',
    says: say`Leader ${nodeInSentence(self)} sends its periodic heartbeats, so that the followers do not start an election`,
  }),
  nextIndexLowered: ({ follower, nextIndex }, self) => ({
    line: 'commit.back',
    value: 'failure',
    outcome: true,
    says: say`Leader ${nodeInSentence(self)} learns that the log of ${nodeInSentence(follower)} does not match its own, and ${changedValueInSentence(`lowers nextIndex to ${nextIndex}`)}`,
  }),
  leadershipConfirmed: ({ follower }, self) => ({
    line: 'serve.confirm',
    says: say`Server ${nodeInSentence(follower)} confirms that ${nodeInSentence(self)} is still the leader, so ${nodeInSentence(self)} checks whether it can answer the waiting reads`,
  }),
  redundantReplyReceived: ({ follower }, self) => ({
    says: say`Server ${nodeInSentence(self)} receives a reply from ${nodeInSentence(follower)} that contains no new information`,
  }),
  matchIndexRaised: ({ follower, index, isCommitted }, self) => ({
    line: 'commit.match',
    value: String(index),
    says: isCommitted
      ? say`Leader ${nodeInSentence(self)} records that ${nodeInSentence(follower)} now stores entry ${index}, which is already committed`
      : undefined,
  }),
  replicasCounted({ index, holders, isOnMajority, entryTerm, currentTerm, oldCommitIndex, commits }, self) {
    const servers = formatServerTallyWithNoun(holders)
    const knows = say`Leader ${nodeInSentence(self)} knows that entry ${index} is on ${servers}`
    const majority = { line: 'commit.majority', value: formatServerTally(holders), outcome: isOnMajority }
    if (!isOnMajority) return { ...majority, says: say`${knows}, which is not enough to commit it` }
    return [
      majority,
      entryTerm === undefined
        ? {}
        : { line: 'commit.ownTerm', value: `${entryTerm} = ${currentTerm}`, outcome: commits },
      commits
        ? {
            line: 'commit.apply',
            says: say`Leader ${nodeInSentence(self)} ${changedValueInSentence(`commits ${formatLogEntryRange(oldCommitIndex + 1, index)}`)}, ${index === oldCommitIndex + 1 ? 'which' : `because entry ${index}`} is on a majority (${servers})`,
          }
        : {
            says: say`${knows}, but does not commit it: the entry is from term ${String(entryTerm)}, not the current term ${currentTerm}`,
          },
    ]
  },
}
