import type { RaftServerFact } from '../../protocols/raft/facts.ts'
import { formatRaftCommandCompactly } from '../../protocols/raft/labels.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatLogEntryRange } from './phrases.ts'
import { RAFT_LINE_ID_BY_BROADCAST_CAUSE } from './replicationSentences.ts'

export const raftServerSentences: SentencesByFactKind<RaftServerFact, string> = {
  changePostponed: ({ currentTerm }) => ({ line: 'change.ownTerm', value: `no commit in term ${currentTerm}` }),
  configurationAppended: ({ command, cause }) => ({
    line: RAFT_LINE_ID_BY_BROADCAST_CAUSE[cause],
    sends: [changedValueInSentence(`appends ${formatRaftCommandCompactly(command)}`)],
  }),
  removedFromCluster: () => ({ line: 'change.leave', sends: [changedValueInSentence('steps down')] }),
  snapshotRequested: (_, self) => ({
    line: 'compact.save',
    says: say`Server ${nodeInSentence(self)} compacts its log`,
  }),
  snapshotTaken: ({ lastIncludedIndex }) => ({
    sends: [changedValueInSentence(`takes a snapshot of ${formatLogEntryRange(1, lastIncludedIndex)}`)],
  }),

  leaderPresumedDead: (_, self) => ({
    says: say`Server ${nodeInSentence(self)} has not heard from the leader for a while, so it no longer assumes that the leader is alive`,
  }),
  commandIgnored: ({ verb }, self) => ({
    says: say`Server ${nodeInSentence(self)} ${verb === 'timeout' ? 'is the leader, so it has no election timeout' : 'is not the leader, so it cannot send AppendEntries'}`,
  }),
  replicationRequested: ({ sent }, self) => ({
    line: sent === 'installSnapshot' ? 'send.snapshot' : 'send.entries',
    says: say`Leader ${nodeInSentence(self)} replicates its log`,
  }),
  timerSwitched: ({ isHeld, isLeader }, self) => ({
    says: say`Server ${nodeInSentence(self)} ${isHeld ? 'freezes' : 'starts'} its ${isLeader ? 'heartbeat' : 'election'} timer`,
  }),
  pauseRequested: (_, self) => ({ says: say`Server ${nodeInSentence(self)} is about to be paused` }),
  paused: (_, self) => ({
    says: say`Server ${nodeInSentence(self)} is paused. It receives no messages, but keeps its whole state`,
  }),
  resumed: ({ role, currentTerm }, self) => ({
    says: say`Server ${nodeInSentence(self)} resumes with its state unchanged: it is still a ${role} in term ${currentTerm}`,
  }),
  restarted: ({ currentTerm, votedFor }, self) => [
    { line: 'restart.keep', value: `term ${currentTerm}` },
    votedFor === undefined ? {} : { line: 'restart.vote', value: String(votedFor) },
    {
      line: 'restart.follow',
      says: say`Server ${nodeInSentence(self)} recovers as a follower. It reads its term and log from disk, but must learn commitIndex again from a leader`,
    },
  ],
}
