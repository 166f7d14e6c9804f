import { nodeSegment, type Role, say } from '../../engine/kernel/role.ts'
import { onRequestPreVote, onRequestVote, onTimeout, onVote } from './election.ts'
import { onLeaderMessage } from './follower.ts'
import { onAppended, onRequest } from './leader.ts'
import { takeSnapshot } from './machine.ts'
import { witnessing } from './past.ts'
import { onHeartbeat, replicate } from './sending.ts'
import type { RaftCommand, RaftContext, RaftMessage, RaftTimer, Server, Settings, Turn } from './state.ts'
import { asFollower, endLoyalty, resetTimer } from './terms.ts'

/**
 * A Raft server (Ongaro and Ousterhout 2014). Section numbers in the Raft code refer to the extended version of the
 * paper.
 */
export function serverRole(settings: Settings): Role<Server, RaftMessage, RaftTimer, RaftCommand> {
  const step = (s: Server, ctx: RaftContext, rule: (turn: Turn) => void) =>
    witnessing(s, () => {
      const turn = { s, self: ctx.self as string, ctx, settings }
      const before = s.commitIndex
      rule(turn)
      const isDue = settings.snapshotEvery > 0 && s.commitIndex - s.snapshot.lastIncludedIndex >= settings.snapshotEvery
      if (isDue && s.commitIndex > before) takeSnapshot(turn)
    })
  return {
    onMessage: (s, message, from, ctx) => step(s, ctx, (turn) => onMessage(turn, message, from as string)),
    onTimer: (s, timer, ctx) => step(s, ctx, (turn) => onTimer(turn, timer)),
    onCommand: (s, command, ctx) => step(s, ctx, (turn) => onCommand(turn, command)),
    onRecover: (s, ctx) => step(s, ctx, onRecover),
  }
}

function onMessage(turn: Turn, message: RaftMessage, from: string): void {
  switch (message.kind) {
    case 'requestVote':
      return onRequestVote(turn, message, from)
    case 'requestPreVote':
      return onRequestPreVote(turn, message, from)
    case 'vote':
    case 'preVote':
      return onVote(turn, message, from)
    case 'appendEntries':
    case 'installSnapshot':
      return onLeaderMessage(turn, message, from)
    case 'appended':
      return onAppended(turn, message, from)
    case 'request':
      return onRequest(turn, message, from)
  }
}

function onTimer(turn: Turn, { kind }: RaftTimer): void {
  if (kind === 'loyalty') {
    turn.s.loyalty = null
    return turn.ctx.announce?.({
      routine: true,
      says: say`Server ${nodeSegment(turn.self)} has not heard from the leader for a while, so it no longer assumes that the leader is alive`,
    })
  }
  turn.s.timer = null
  if (kind === 'heartbeat') onHeartbeat(turn)
  else onTimeout(turn, {})
}

function onCommand(turn: Turn, command: RaftCommand): void {
  const { s, self, ctx } = turn
  switch (command.do) {
    case 'timeout': {
      const { do: _, ...campaign } = command
      return s.role === 'leader'
        ? ctx.explain?.({ says: say`Server ${nodeSegment(self)} is the leader, so it has no election timeout` })
        : onTimeout(turn, campaign)
    }
    case 'replicate': {
      if (s.role !== 'leader')
        return ctx.explain?.({
          says: say`Server ${nodeSegment(self)} is not the leader, so it cannot send AppendEntries`,
        })
      const { kind } = replicate(turn, command.to, 1)
      return ctx.explain?.({
        line: kind === 'installSnapshot' ? 'send.snapshot' : 'send.entries',
        says: say`Leader ${nodeSegment(self)} replicates its log`,
      })
    }
    case 'snapshot':
      ctx.explain?.({ line: 'compact.save', says: say`Server ${nodeSegment(self)} compacts its log` })
      return takeSnapshot(turn)
    case 'pause':
      s.isPaused = true
      return ctx.announce?.({ routine: true, says: say`Server ${nodeSegment(self)} is about to be paused` })
    default:
      if (command.do !== 'start') s.isHeld = command.do === 'hold'
      endLoyalty(turn)
      resetTimer(turn)
      ctx.announce?.({
        routine: true,
        says: say`Server ${nodeSegment(self)} ${s.isHeld ? 'freezes' : 'starts'} its ${s.role === 'leader' ? 'heartbeat' : 'election'} timer`,
      })
  }
}

function onRecover(turn: Turn): void {
  const { s, self, ctx, settings } = turn
  if (s.isPaused)
    ctx.explain?.({
      says: say`Server ${nodeSegment(self)} resumes with its state unchanged: it is still a ${s.role} in term ${s.currentTerm}`,
    })
  else {
    Object.assign(s, asFollower(), { commitIndex: s.snapshot.lastIncludedIndex, machine: s.snapshot.machine })
    ctx.explain?.({ line: 'restart.keep', value: `term ${s.currentTerm}` })
    if (settings.code.has('restart.vote')) ctx.explain?.({ line: 'restart.vote', value: String(s.votedFor) })
    else s.votedFor = null
    ctx.explain?.({
      line: 'restart.follow',
      says: say`Server ${nodeSegment(self)} recovers as a follower. It reads its term and log from disk, but must learn commitIndex again from a leader`,
    })
  }
  Object.assign(s, { timer: null, loyalty: null, isPaused: false })
  resetTimer(turn)
}
