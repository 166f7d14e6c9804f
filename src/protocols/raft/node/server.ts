import { nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { runStepAndRecordHistory } from '../historyVariables.ts'
import type {
  RaftCommand,
  RaftContext,
  RaftMessage,
  RaftNodeRole,
  RaftServerState,
  RaftSettings,
  RaftStepContext,
  RaftTimer,
} from '../state.ts'
import { onElectionTimeout, onRequestPreVote, onRequestVote, onVoteReply } from './election.ts'
import { onLeaderMessage } from './follower.ts'
import { onAppendEntriesReply, onRaftClientRequest } from './leader.ts'
import { replicateToFollower, sendLeaderHeartbeats } from './replication.ts'
import { takeRaftSnapshot } from './stateMachine.ts'
import { cancelLeaderAliveTimer, initialFollowerFields, resetRaftServerTimer } from './termsAndTimers.ts'

/**
 * A Raft server (Ongaro and Ousterhout 2014). Section numbers in the Raft code refer to the extended version of the
 * paper.
 */
export function raftServerRole(settings: RaftSettings): RaftNodeRole<RaftServerState> {
  const step = (s: RaftServerState, ctx: RaftContext, rule: (turn: RaftStepContext) => void) =>
    runStepAndRecordHistory(s, () => {
      const turn = { s, self: ctx.self as string, ctx, settings }
      const before = s.commitIndex
      rule(turn)
      const isDue = settings.snapshotEvery > 0 && s.commitIndex - s.snapshot.lastIncludedIndex >= settings.snapshotEvery
      if (isDue && s.commitIndex > before) takeRaftSnapshot(turn)
    })
  return {
    onMessage: (s, message, from, ctx) => step(s, ctx, (turn) => onMessage(turn, message, from as string)),
    onTimer: (s, timer, ctx) => step(s, ctx, (turn) => onTimer(turn, timer)),
    onCommand: (s, command, ctx) => step(s, ctx, (turn) => onCommand(turn, command)),
    onRecover: (s, ctx) => step(s, ctx, onRecover),
  }
}

function onMessage(turn: RaftStepContext, message: RaftMessage, from: string): void {
  switch (message.kind) {
    case 'requestVote':
      return onRequestVote(turn, message, from)
    case 'requestPreVote':
      return onRequestPreVote(turn, message, from)
    case 'vote':
    case 'preVote':
      return onVoteReply(turn, message, from)
    case 'appendEntries':
    case 'installSnapshot':
      return onLeaderMessage(turn, message, from)
    case 'appended':
      return onAppendEntriesReply(turn, message, from)
    case 'request':
      return onRaftClientRequest(turn, message, from)
  }
}

function onTimer(turn: RaftStepContext, { kind }: RaftTimer): void {
  if (kind === 'loyalty') {
    turn.s.loyalty = null
    return turn.ctx.announce?.({
      routine: true,
      says: say`Server ${nodeInSentence(turn.self)} has not heard from the leader for a while, so it no longer assumes that the leader is alive`,
    })
  }
  turn.s.timer = null
  if (kind === 'heartbeat') sendLeaderHeartbeats(turn)
  else onElectionTimeout(turn, {})
}

function onCommand(turn: RaftStepContext, command: RaftCommand): void {
  const { s, self, ctx } = turn
  switch (command.do) {
    case 'timeout': {
      const { do: _, ...campaign } = command
      return s.role === 'leader'
        ? ctx.explain?.({ says: say`Server ${nodeInSentence(self)} is the leader, so it has no election timeout` })
        : onElectionTimeout(turn, campaign)
    }
    case 'replicate': {
      if (s.role !== 'leader')
        return ctx.explain?.({
          says: say`Server ${nodeInSentence(self)} is not the leader, so it cannot send AppendEntries`,
        })
      const { kind } = replicateToFollower(turn, command.to, 1)
      return ctx.explain?.({
        line: kind === 'installSnapshot' ? 'send.snapshot' : 'send.entries',
        says: say`Leader ${nodeInSentence(self)} replicates its log`,
      })
    }
    case 'snapshot':
      ctx.explain?.({ line: 'compact.save', says: say`Server ${nodeInSentence(self)} compacts its log` })
      return takeRaftSnapshot(turn)
    case 'pause':
      s.isPaused = true
      return ctx.announce?.({ routine: true, says: say`Server ${nodeInSentence(self)} is about to be paused` })
    default:
      if (command.do !== 'start') s.isHeld = command.do === 'hold'
      cancelLeaderAliveTimer(turn)
      resetRaftServerTimer(turn)
      ctx.announce?.({
        routine: true,
        says: say`Server ${nodeInSentence(self)} ${s.isHeld ? 'freezes' : 'starts'} its ${s.role === 'leader' ? 'heartbeat' : 'election'} timer`,
      })
  }
}

function onRecover(turn: RaftStepContext): void {
  const { s, self, ctx, settings } = turn
  if (s.isPaused)
    ctx.explain?.({
      says: say`Server ${nodeInSentence(self)} resumes with its state unchanged: it is still a ${s.role} in term ${s.currentTerm}`,
    })
  else {
    Object.assign(s, initialFollowerFields(), {
      commitIndex: s.snapshot.lastIncludedIndex,
      machine: s.snapshot.machine,
    })
    ctx.explain?.({ line: 'restart.keep', value: `term ${s.currentTerm}` })
    if (settings.code.has('restart.vote')) ctx.explain?.({ line: 'restart.vote', value: String(s.votedFor) })
    else s.votedFor = null
    ctx.explain?.({
      line: 'restart.follow',
      says: say`Server ${nodeInSentence(self)} recovers as a follower. It reads its term and log from disk, but must learn commitIndex again from a leader`,
    })
  }
  Object.assign(s, { timer: null, loyalty: null, isPaused: false })
  resetRaftServerTimer(turn)
}
