import type { RaftBroadcastCause, RaftServerHandlerContext } from '../facts.ts'
import { latestClusterConfiguration, logEntriesBetween, logTermAt, votersInConfiguration } from '../log.ts'
import type { RaftMessage } from '../state.ts'
import { resetElectionOrHeartbeatTimer } from './termsAndTimers.ts'

/**
 * Returns the servers that a leader replicates to: the voters, the servers whose removal is not committed yet, and the
 * servers that are about to join.
 */
function followersOf({ s, self, settings: { servers } }: RaftServerHandlerContext): string[] {
  const latest = latestClusterConfiguration(s, servers)
  const leaving =
    latest.index > s.commitIndex ? votersInConfiguration(latestClusterConfiguration(s, servers, s.commitIndex)) : []
  const wanted = [...votersInConfiguration(latest), ...leaving, ...(s.goal?.members ?? [])]
  return servers.filter((name) => name !== self && wanted.includes(name))
}

function sendEntries(
  { s, ctx, settings }: RaftServerHandlerContext,
  follower: string,
  isBeat = false,
  maxEntries = s.isHeld ? 1 : settings.batch,
): RaftMessage {
  const prevLogIndex = (s.nextIndex[follower] as number) - 1
  const head = { term: s.currentTerm, isBeat, round: s.round }
  const message: RaftMessage =
    prevLogIndex < s.snapshot.lastIncludedIndex
      ? { kind: 'installSnapshot', ...head, snapshot: s.snapshot }
      : {
          kind: 'appendEntries',
          ...head,
          prevLogIndex,
          prevLogTerm: logTermAt(s, prevLogIndex) ?? 0,
          entries: logEntriesBetween(s, prevLogIndex, prevLogIndex + maxEntries),
          leaderCommit: s.commitIndex,
        }
  ctx.send(follower, message)
  return message
}

/** Sends a follower the entries from its `nextIndex`, or the snapshot if those entries were discarded. */
export function replicateToFollower(
  step: RaftServerHandlerContext,
  follower: string,
  maxEntries?: number,
): RaftMessage {
  const message = sendEntries(step, follower, false, maxEntries)
  step.ctx.note?.({ kind: 'entriesSent', follower, message })
  return message
}

export function broadcastAppendEntries(step: RaftServerHandlerContext, cause: RaftBroadcastCause): void {
  if (step.s.isHeld) return
  const messages = followersOf(step).map((name) => sendEntries(step, name))
  if (messages.length > 0) step.ctx.note?.({ kind: 'entriesBroadcast', cause, messages })
}

export function sendLeaderHeartbeats(step: RaftServerHandlerContext): void {
  for (const name of followersOf(step)) sendEntries(step, name, true)
  resetElectionOrHeartbeatTimer(step)
  step.ctx.note?.({ kind: 'heartbeatsSent' })
}
