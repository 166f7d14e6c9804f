import { millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { RaftServerHandlerContext, RaftTermChange } from '../facts.ts'
import type { RaftMessage, RaftServerState } from '../state.ts'

/** Restarts a server's timer: the next heartbeat for a leader, and otherwise a randomized election timeout. */
export function resetElectionOrHeartbeatTimer({
  s,
  ctx,
  settings: { timeout_ms, spread_ms, heartbeat_ms = timeout_ms / 2 },
}: RaftServerHandlerContext): void {
  if (s.timer !== null) ctx.cancelTimer(s.timer)
  if (s.isHeld) s.timer = null
  else if (s.role === 'leader')
    s.timer = ctx.setTimer({ kind: 'heartbeat' }, millisecondsToMicroseconds(heartbeat_ms), 'background')
  else {
    const timeout_us = millisecondsToMicroseconds(timeout_ms) + ctx.choose(millisecondsToMicroseconds(spread_ms) + 1)
    s.timer = ctx.setTimer({ kind: 'election' }, timeout_us, 'background')
  }
}

export function cancelLeaderAliveTimer({ s, ctx }: RaftServerHandlerContext): void {
  if (s.loyalty !== null) ctx.cancelTimer(s.loyalty)
  s.loyalty = null
}

/**
 * Returns the state fields that a server resets when it becomes a follower. Most are used only by candidates and
 * leaders.
 */
export const fieldsResetOnBecomingFollower = () =>
  ({
    role: 'follower',
    leaderId: null,
    votes: [],
    campaign: {},
    nextIndex: {},
    matchIndex: {},
    reads: [],
    round: 0,
    heardRound: {},
    goal: null,
  }) satisfies Partial<RaftServerState>

export function becomeFollower(step: RaftServerHandlerContext): void {
  const wasLeader = step.s.role === 'leader'
  Object.assign(step.s, fieldsResetOnBecomingFollower())
  if (!wasLeader) return
  resetElectionOrHeartbeatTimer(step)
  step.ctx.note?.({ kind: 'steppedDown' })
}

/**
 * The rule for all servers: if a request or a reply has term T > currentTerm, set currentTerm = T and become a
 * follower.
 */
export function updateTerm(
  step: RaftServerHandlerContext,
  message: Extract<RaftMessage, { term: number }>,
  from: string,
): RaftTermChange | undefined {
  const { s, ctx } = step
  const { term } = message
  const wasLeader = s.role === 'leader'
  ctx.noteDetail?.({ kind: 'termCompared', message, from, currentTerm: s.currentTerm, wasLeader })
  if (term <= s.currentTerm) return undefined
  s.currentTerm = term
  s.votedFor = null
  becomeFollower(step)
  return { term, wasLeader }
}

export function followLeader(step: RaftServerHandlerContext, leaderId: string): void {
  const { s, ctx, settings } = step
  if (s.role !== 'follower') becomeFollower(step)
  s.leaderId = leaderId
  resetElectionOrHeartbeatTimer(step)
  if (!settings.preVote || s.isHeld) return
  cancelLeaderAliveTimer(step)
  s.loyalty = ctx.setTimer({ kind: 'loyalty' }, millisecondsToMicroseconds(settings.timeout_ms), 'background')
}
