import { fromMilliseconds } from '../../../engine/kernel/time.ts'
import type { RaftStepContext, RaftTermChange } from '../facts.ts'
import type { RaftMessage, RaftServerState } from '../state.ts'

/** Restarts a server's timer: the next heartbeat for a leader, and otherwise a randomized election timeout. */
export function resetRaftServerTimer({
  s,
  ctx,
  settings: { timeout_ms, spread_ms, heartbeat_ms = timeout_ms / 2 },
}: RaftStepContext): void {
  if (s.timer !== null) ctx.cancelTimer(s.timer)
  if (s.isHeld) s.timer = null
  else if (s.role === 'leader')
    s.timer = ctx.setTimer({ kind: 'heartbeat' }, fromMilliseconds(heartbeat_ms), 'background')
  else
    s.timer = ctx.setTimer(
      { kind: 'election' },
      fromMilliseconds(timeout_ms) + ctx.choose(fromMilliseconds(spread_ms) + 1),
      'background',
    )
}

export function cancelLeaderAliveTimer({ s, ctx }: RaftStepContext): void {
  if (s.loyalty !== null) ctx.cancelTimer(s.loyalty)
  s.loyalty = null
}

/** Returns the values that a follower has for the candidate and leader fields. */
export const initialFollowerFields = () =>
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

export function becomeFollower(turn: RaftStepContext): void {
  const wasLeader = turn.s.role === 'leader'
  Object.assign(turn.s, initialFollowerFields())
  if (!wasLeader) return
  resetRaftServerTimer(turn)
  turn.ctx.note?.({ kind: 'steppedDown' })
}

/** The rule for all servers: if a request or a reply has term T > currentTerm, set currentTerm = T and become a follower. */
export function updateTerm(
  turn: RaftStepContext,
  message: Extract<RaftMessage, { term: number }>,
  from: string,
): RaftTermChange | undefined {
  const { s, ctx } = turn
  const { term } = message
  const wasLeader = s.role === 'leader'
  ctx.noteDetail?.({ kind: 'termCompared', message, from, currentTerm: s.currentTerm, wasLeader })
  if (term <= s.currentTerm) return undefined
  s.currentTerm = term
  s.votedFor = null
  becomeFollower(turn)
  return { term, wasLeader }
}

export function followLeader(turn: RaftStepContext, leaderId: string): void {
  const { s, ctx, settings } = turn
  if (s.role !== 'follower') becomeFollower(turn)
  s.leaderId = leaderId
  resetRaftServerTimer(turn)
  if (!settings.preVote || s.isHeld) return
  cancelLeaderAliveTimer(turn)
  s.loyalty = ctx.setTimer({ kind: 'loyalty' }, fromMilliseconds(settings.timeout_ms), 'background')
}
