import type { RaftContext, RaftServerHandlerContext, RaftServerOrClientRole } from '../facts.ts'
import { runStepAndUpdateHistoryVariables } from '../historyVariables.ts'
import type { RaftCommand, RaftMessage, RaftServerState, RaftSettings, RaftTimer } from '../state.ts'
import { onElectionTimeout, onRequestPreVote, onRequestVote, onRequestVoteReply } from './election.ts'
import { onAppendEntriesOrSnapshot } from './follower.ts'
import { onAppendEntriesReply, onRaftClientRequest } from './leader.ts'
import { replicateToFollower, sendLeaderHeartbeats } from './replication.ts'
import { takeRaftSnapshot } from './stateMachine.ts'
import {
  cancelLeaderAliveTimer,
  fieldsResetOnBecomingFollower,
  resetElectionOrHeartbeatTimer,
} from './termsAndTimers.ts'

/**
 * A Raft server (Ongaro and Ousterhout 2014). Section numbers in the Raft code refer to the extended version of the
 * paper.
 */
export function createRaftServerRole(settings: RaftSettings): RaftServerOrClientRole<RaftServerState> {
  /** Runs one of Raft's rules, and then takes a snapshot if the rule has committed enough entries. */
  const run = (s: RaftServerState, ctx: RaftContext, rule: (step: RaftServerHandlerContext) => void) =>
    runStepAndUpdateHistoryVariables(s, () => {
      const step = { s, self: ctx.self as string, ctx, settings }
      const before = s.commitIndex
      rule(step)
      const isDue = settings.snapshotEvery > 0 && s.commitIndex - s.snapshot.lastIncludedIndex >= settings.snapshotEvery
      if (isDue && s.commitIndex > before) takeRaftSnapshot(step)
    })
  return {
    onMessage: (s, message, from: string, ctx) => run(s, ctx, (step) => onMessage(step, message, from)),
    onTimer: (s, timer, ctx) => run(s, ctx, (step) => onTimer(step, timer)),
    onCommand: (s, command, ctx) => run(s, ctx, (step) => onCommand(step, command)),
    onRecover: (s, ctx) => run(s, ctx, onRecover),
  }
}

function onMessage(step: RaftServerHandlerContext, message: RaftMessage, from: string): void {
  switch (message.kind) {
    case 'requestVote':
      return onRequestVote(step, message, from)
    case 'requestPreVote':
      return onRequestPreVote(step, message, from)
    case 'vote':
    case 'preVote':
      return onRequestVoteReply(step, message, from)
    case 'appendEntries':
    case 'installSnapshot':
      return onAppendEntriesOrSnapshot(step, message, from)
    case 'appended':
      return onAppendEntriesReply(step, message, from)
    case 'request':
      return onRaftClientRequest(step, message, from)
  }
}

function onTimer(step: RaftServerHandlerContext, { kind }: RaftTimer): void {
  if (kind === 'loyalty') {
    step.s.loyalty = null
    return step.ctx.note?.({ kind: 'leaderPresumedDead' })
  }
  step.s.timer = null
  if (kind === 'heartbeat') sendLeaderHeartbeats(step)
  else onElectionTimeout(step, {})
}

function onCommand(step: RaftServerHandlerContext, command: RaftCommand): void {
  const { s, ctx } = step
  switch (command.do) {
    case 'timeout': {
      const { do: _, ...campaign } = command
      return s.role === 'leader'
        ? ctx.note?.({ kind: 'commandIgnored', verb: 'timeout' })
        : onElectionTimeout(step, campaign)
    }
    case 'replicate': {
      if (s.role !== 'leader') return ctx.note?.({ kind: 'commandIgnored', verb: 'replicate' })
      const { kind } = replicateToFollower(step, command.to, 1)
      return ctx.note?.({ kind: 'replicationRequested', sent: kind })
    }
    case 'snapshot':
      ctx.note?.({ kind: 'snapshotRequested' })
      return takeRaftSnapshot(step)
    case 'pause':
      s.isPaused = true
      return ctx.note?.({ kind: 'pauseRequested' })
    default:
      if (command.do !== 'start') s.isHeld = command.do === 'hold'
      cancelLeaderAliveTimer(step)
      resetElectionOrHeartbeatTimer(step)
      ctx.note?.({ kind: 'timerSwitched', isHeld: s.isHeld, isLeader: s.role === 'leader' })
  }
}

function onRecover(step: RaftServerHandlerContext): void {
  const { s, ctx, settings } = step
  if (s.isPaused) ctx.note?.({ kind: 'resumed', role: s.role, currentTerm: s.currentTerm })
  else {
    Object.assign(s, fieldsResetOnBecomingFollower(), {
      commitIndex: s.snapshot.lastIncludedIndex,
      machine: s.snapshot.machine,
    })
    const readsVote = settings.code.has('restart.vote')
    if (!readsVote) s.votedFor = null
    ctx.note?.({ kind: 'restarted', currentTerm: s.currentTerm, votedFor: readsVote ? s.votedFor : undefined })
  }
  Object.assign(s, { timer: null, loyalty: null, isPaused: false })
  resetElectionOrHeartbeatTimer(step)
}
