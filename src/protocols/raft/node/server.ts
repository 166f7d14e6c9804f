import type { RaftContext, RaftNodeRole, RaftStepContext } from '../facts.ts'
import { runStepAndRecordHistory } from '../historyVariables.ts'
import type { RaftCommand, RaftMessage, RaftServerState, RaftSettings, RaftTimer } from '../state.ts'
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
    return turn.ctx.note?.({ kind: 'leaderPresumedDead' })
  }
  turn.s.timer = null
  if (kind === 'heartbeat') sendLeaderHeartbeats(turn)
  else onElectionTimeout(turn, {})
}

function onCommand(turn: RaftStepContext, command: RaftCommand): void {
  const { s, ctx } = turn
  switch (command.do) {
    case 'timeout': {
      const { do: _, ...campaign } = command
      return s.role === 'leader'
        ? ctx.note?.({ kind: 'commandIgnored', verb: 'timeout' })
        : onElectionTimeout(turn, campaign)
    }
    case 'replicate': {
      if (s.role !== 'leader') return ctx.note?.({ kind: 'commandIgnored', verb: 'replicate' })
      const { kind } = replicateToFollower(turn, command.to, 1)
      return ctx.note?.({ kind: 'replicationRequested', sent: kind })
    }
    case 'snapshot':
      ctx.note?.({ kind: 'snapshotRequested' })
      return takeRaftSnapshot(turn)
    case 'pause':
      s.isPaused = true
      return ctx.note?.({ kind: 'pauseRequested' })
    default:
      if (command.do !== 'start') s.isHeld = command.do === 'hold'
      cancelLeaderAliveTimer(turn)
      resetRaftServerTimer(turn)
      ctx.note?.({ kind: 'timerSwitched', isHeld: s.isHeld, isLeader: s.role === 'leader' })
  }
}

function onRecover(turn: RaftStepContext): void {
  const { s, ctx, settings } = turn
  if (s.isPaused) ctx.note?.({ kind: 'resumed', role: s.role, currentTerm: s.currentTerm })
  else {
    Object.assign(s, initialFollowerFields(), {
      commitIndex: s.snapshot.lastIncludedIndex,
      machine: s.snapshot.machine,
    })
    const readsVote = settings.code.has('restart.vote')
    if (!readsVote) s.votedFor = null
    ctx.note?.({ kind: 'restarted', currentTerm: s.currentTerm, votedFor: readsVote ? s.votedFor : undefined })
  }
  Object.assign(s, { timer: null, loyalty: null, isPaused: false })
  resetRaftServerTimer(turn)
}
