import { withoutItems } from '../../../engine/text/collections.ts'
import type { RaftBroadcastCause, RaftServerHandlerContext } from '../facts.ts'
import { appendLogEntry, latestClusterConfiguration, logTermAt } from '../log.ts'
import type { RaftClusterMembership } from '../state.ts'
import { broadcastAppendEntries } from './replication.ts'
import { isRequestApplied, replyToRaftClient } from './stateMachine.ts'
import { becomeFollower } from './termsAndTimers.ts'

const isSame = (a: readonly string[], b: readonly string[]) => a.length === b.length && withoutItems(a, b).length === 0

/**
 * Takes the next step of a membership change once the previous step is committed: by joint consensus (§6), or one
 * server at a time (Ongaro's dissertation, §4.1). Returns whether it appended an entry.
 */
export function advanceMembershipChange(step: RaftServerHandlerContext): boolean {
  const { s, self, ctx, settings } = step
  const { members, old, index } = latestClusterConfiguration(s, settings.servers)
  if (index > s.commitIndex) return false
  // A new leader must commit an entry of its own term before it changes the membership. Until then, an uncommitted
  // change by an earlier leader could still take effect.
  if (settings.code.has('change.ownTerm') && logTermAt(s, s.commitIndex) !== s.currentTerm) {
    if (s.goal) ctx.note?.({ kind: 'changePostponed', currentTerm: s.currentTerm })
    return false
  }
  if (old) return configure(step, { members }, 'finalConfiguration')
  if (s.goal && isSame(members, s.goal.members)) {
    if (!isRequestApplied(s.machine, s.goal.serial)) replyToRaftClient(step, s.goal.serial, null)
    s.goal = null
  }
  if (!members.includes(self)) {
    ctx.note?.({ kind: 'removedFromCluster' })
    becomeFollower(step)
  }
  if (s.goal === null) return false
  const wanted = s.goal.members
  const joining = withoutItems(wanted, members)
  if (joining.some((name) => (s.matchIndex[name] ?? 0) < s.commitIndex)) return false
  if (settings.membership === 'joint') return configure(step, { members: wanted, old: members }, 'nextConfiguration')
  if (settings.membership === 'direct') return configure(step, { members: wanted }, 'nextConfiguration')
  // Add or remove one server. If the leader must leave too, it removes itself last.
  const [leaving = self] = withoutItems(members, [...wanted, self])
  const next = joining.length > 0 ? [...members, ...joining.slice(0, 1)] : withoutItems(members, [leaving])
  return configure(step, { members: next }, 'nextConfiguration')
}

function configure(
  step: RaftServerHandlerContext,
  configuration: RaftClusterMembership,
  cause: RaftBroadcastCause,
): true {
  const { s, ctx } = step
  const { goal } = s
  const command = { do: 'configure', ...configuration } as const
  const isLast = goal && !configuration.old && isSame(configuration.members, goal.members)
  appendLogEntry(s, { command, ...(isLast && { serial: goal.serial }) })
  ctx.note?.({ kind: 'configurationAppended', command, cause })
  broadcastAppendEntries(step, cause)
  return true
}
