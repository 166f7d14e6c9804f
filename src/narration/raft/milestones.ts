import { formatCount } from '../../engine/text/plural.ts'
import type { RaftFact } from '../../protocols/raft/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

const milestones = defineMilestones({
  becomeCandidate: (server: string, term: number) => `${server} is candidate, term ${term}`,
  becomeLeader: (server: string, term: number) => `${server} is leader, term ${term}`,
  stepDown: (server: string) => `${server} steps down`,
  commit: (server: string, index: number) => `${server} commits entry ${index}`,
  truncateLog: (server: string, index: number) => `${server} deletes from entry ${index}`,
  installSnapshot: (server: string) => `${server} installs snapshot`,
  appendJointConfig: () => 'C(old,new) appended',
  appendNewConfig: () => 'C(new) appended',
  putOk: (key: string, value: string) => `put(${key}, ${value}) succeeds`,
  getOk: (key: string, value: string | null) => `get(${key}) returns ${value ?? 'NIL'}`,
  changeOk: (members: number) => `Cluster has ${formatCount(members, 'member')}`,
  abandonRequest: (client: string) => `Client ${client} gives up`,
})

const routine = () => 'routine' as const

export const raftTimelineMarks: TimelineMarksByFactKind<RaftFact, string> = {
  steppedDown: (_, self) => milestones.stepDown(self),
  becameCandidate: ({ term }, self) => milestones.becomeCandidate(self, term),
  becameLeader: ({ term }, self) => milestones.becomeLeader(self, term),
  leaderMessageHandled({ message, termChange, isNewLeader, update }, self) {
    if (update.outcome === 'snapshotLoaded') return milestones.installSnapshot(self)
    if (update.outcome === 'match' && message.kind === 'appendEntries') {
      const { firstNewIndex, oldLastIndex, oldCommitIndex, index } = update
      if (firstNewIndex !== undefined)
        return firstNewIndex <= oldLastIndex ? milestones.truncateLog(self, firstNewIndex) : undefined
      if (Math.min(message.leaderCommit, index) > oldCommitIndex) return undefined
    } else if (update.outcome !== 'snapshotKnown') return undefined
    return message.isBeat && !termChange && !isNewLeader ? 'routine' : undefined
  },
  replicasCounted: ({ index, commits }, self) => (commits ? milestones.commit(self, index) : undefined),
  configurationAppended: ({ command }) => (command.old ? milestones.appendJointConfig() : milestones.appendNewConfig()),
  replyReceived({ asked, value }) {
    if (asked.do === 'get') return milestones.getOk(asked.key, value)
    return asked.do === 'put' ? milestones.putOk(asked.key, asked.value) : milestones.changeOk(asked.members.length)
  },
  requestAbandoned: (_, self) => milestones.abandonRequest(self),
  nonMemberTimedOut: routine,
  lateVoteIgnored: routine,
  heartbeatsSent: routine,
  redundantReplyReceived: routine,
  leaderPresumedDead: routine,
  timerSwitched: routine,
  pauseRequested: routine,
  retryTimerSwitched: routine,
}
