import { fromMilliseconds } from '../../../engine/kernel/time.ts'
import { raftMilestones } from '../milestones.ts'
import type { RaftServerState, RaftStepContext } from '../state.ts'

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
  turn.ctx.announce?.({ milestone: raftMilestones.stepDown(turn.self) })
}

/**
 * Applies the rule for all servers: on seeing a higher term, adopt it and become a follower. Returns a phrase that
 * describes the change, or an empty string if the term is not higher.
 */
export function updateTerm(turn: RaftStepContext, term: number, procedure: string): string {
  const { s, ctx } = turn
  const isNewer = term > s.currentTerm
  ctx.explain?.({ line: `${procedure}.newer`, value: `${term} > ${s.currentTerm}`, outcome: isNewer })
  if (!isNewer) return ''
  const description = s.role === 'leader' ? `becomes a follower in term ${term}` : `moves to term ${term}`
  s.currentTerm = term
  s.votedFor = null
  becomeFollower(turn)
  return description
}

export function isStaleTerm({ s, ctx }: RaftStepContext, term: number, procedure: string): boolean {
  ctx.explain?.({ line: `${procedure}.older`, value: `${term} < ${s.currentTerm}`, outcome: term < s.currentTerm })
  return term < s.currentTerm
}

export function followLeader(turn: RaftStepContext, leader: string): void {
  const { s, ctx, settings } = turn
  if (s.role !== 'follower') becomeFollower(turn)
  s.leaderId = leader
  resetRaftServerTimer(turn)
  if (!settings.preVote || s.isHeld) return
  cancelLeaderAliveTimer(turn)
  s.loyalty = ctx.setTimer({ kind: 'loyalty' }, fromMilliseconds(settings.timeout_ms), 'background')
}
