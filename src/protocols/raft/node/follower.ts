import type { FollowerLogUpdateOutcome, RaftServerHandlerContext } from '../facts.ts'
import { lastLogIndex, logEntriesBetween, logTermAt } from '../log.ts'
import { concatLogs } from '../longLogs.ts'
import type { RaftMessageOfKind, RaftServerState } from '../state.ts'
import { commitAndApplyUpTo } from './stateMachine.ts'
import { followLeader, updateTerm } from './termsAndTimers.ts'

/**
 * Handles AppendEntries and InstallSnapshot, which both begin by checking the term. The numbered comments quote the
 * "receiver implementation" of AppendEntries in figure 2 of the paper.
 */
export function onAppendEntriesOrSnapshot(
  step: RaftServerHandlerContext,
  message: RaftMessageOfKind<'appendEntries' | 'installSnapshot'>,
  leaderId: string,
): void {
  const { s, ctx, settings } = step
  const termChange = updateTerm(step, message, leaderId)
  // 1. Reply false if term < currentTerm.
  const checksTerm = message.kind === 'installSnapshot' || settings.code.has('append.older')
  const isStale = checksTerm && message.term < s.currentTerm
  const isNewLeader = !isStale && s.leaderId !== leaderId
  let update: FollowerLogUpdateOutcome
  if (isStale) update = { outcome: 'staleTerm', index: lastLogIndex(s) }
  else {
    followLeader(step, leaderId)
    update = message.kind === 'appendEntries' ? appendEntries(step, message) : installSnapshot(s, message)
  }
  const reply = {
    kind: 'appended',
    term: s.currentTerm,
    success: !isStale && update.outcome !== 'mismatch',
    index: update.index,
    isBeat: message.isBeat,
    // Reply to a stale message with heartbeat round 0. Its sender may have become leader again in a later term, and
    // must not count this reply as a confirmation that it is still the leader.
    round: isStale ? 0 : message.round,
  } as const
  ctx.send(leaderId, reply)
  ctx.note?.({ kind: 'leaderMessageHandled', leaderId, message, reply, termChange, checksTerm, isNewLeader, update })
}

function appendEntries(
  step: RaftServerHandlerContext,
  { prevLogIndex, prevLogTerm, entries, leaderCommit }: RaftMessageOfKind<'appendEntries'>,
): FollowerLogUpdateOutcome {
  const { s, settings } = step
  const [oldLastIndex, oldCommitIndex] = [lastLogIndex(s), s.commitIndex]
  // Entries covered by a snapshot are committed, so they match the leader's entries.
  const contains = (index: number, term: number) =>
    index <= s.snapshot.lastIncludedIndex || logTermAt(s, index) === term

  // 2. Reply false if the log does not contain an entry at prevLogIndex whose term matches prevLogTerm.
  const checksMatch = settings.code.has('append.match')
  if (prevLogIndex > oldLastIndex || (checksMatch && !contains(prevLogIndex, prevLogTerm)))
    return { outcome: 'mismatch', index: Math.min(prevLogIndex - 1, oldLastIndex), ownTerm: logTermAt(s, prevLogIndex) }

  const position = entries.findIndex(({ term }, i) => !contains(prevLogIndex + 1 + i, term))
  const firstNewIndex = position < 0 ? undefined : prevLogIndex + 1 + position
  if (firstNewIndex !== undefined) {
    // 3. If an existing entry conflicts with a new one, delete the existing entry and all that follow it.
    if (firstNewIndex <= oldLastIndex) s.log = logEntriesBetween(s, 0, firstNewIndex - 1)
    // 4. Append any new entries not already in the log.
    s.log = concatLogs(s.log, entries.slice(position))
  }

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const index = prevLogIndex + entries.length
  const commitIndex = Math.min(leaderCommit, index)
  if (commitIndex > oldCommitIndex) commitAndApplyUpTo(step, commitIndex)
  return { outcome: 'match', index, checksMatch, firstNewIndex, oldLastIndex, oldCommitIndex }
}

function installSnapshot(
  s: RaftServerState,
  { snapshot }: RaftMessageOfKind<'installSnapshot'>,
): FollowerLogUpdateOutcome {
  const index = snapshot.lastIncludedIndex
  if (index <= s.commitIndex) return { outcome: 'snapshotKnown', index }
  s.log = logTermAt(s, index) === snapshot.lastIncludedTerm ? logEntriesBetween(s, index) : Object.freeze([])
  s.snapshot = snapshot
  s.machine = snapshot.machine
  s.commitIndex = index
  return { outcome: 'snapshotLoaded', index, keptEntries: s.log.length }
}
