import type { RaftServerHandlerContext } from '../facts.ts'
import {
  appendLogEntry,
  hasMajorityInConfiguration,
  lastLogIndex,
  lastLogTerm,
  latestClusterConfiguration,
  logTermAt,
} from '../log.ts'
import type { RaftMessageOfKind } from '../state.ts'
import { advanceMembershipChange } from './membership.ts'
import { broadcastAppendEntries, replicateToFollower } from './replication.ts'
import {
  commitAndApplyUpTo,
  isRequestApplied,
  readStateMachine,
  replyToRaftClient,
  sendSavedReply,
} from './stateMachine.ts'
import { updateTerm } from './termsAndTimers.ts'

/**
 * Handles a client's request (§5.3 and §8). A leader appends the command to its log; any other server redirects the
 * client.
 */
export function onRaftClientRequest(
  step: RaftServerHandlerContext,
  { seq, asked }: RaftMessageOfKind<'request'>,
  client: string,
): void {
  const { s, ctx, settings } = step
  const serial = Object.freeze({ client, seq })
  if (s.role !== 'leader') {
    const redirect = { kind: 'redirect', seq, leaderId: s.leaderId } as const
    ctx.send(client, redirect)
    return ctx.note?.({ kind: 'requestRedirected', client, role: s.role, redirect })
  }
  const isDuplicate = settings.code.has('serve.known') ? isRequestApplied(s.machine, serial) : undefined
  ctx.note?.({ kind: 'requestAccepted', client, seq, isDuplicate })
  if (isDuplicate) return sendSavedReply(step, serial)
  if (asked.do === 'change') {
    s.goal = Object.freeze({ members: Object.freeze([...asked.members]), serial })
    ctx.note?.({ kind: 'changeRequested' })
  } else if (asked.do === 'get' && settings.readIndex) {
    s.reads.push({ ...serial, key: asked.key, round: ++s.round })
    ctx.note?.({ kind: 'readQueued', asked })
  } else {
    appendLogEntry(s, { command: asked, serial })
    ctx.note?.({ kind: 'commandAppended', asked, index: lastLogIndex(s) })
  }
  // A new leader does not know which entries are committed until it commits an entry of its own term. So it appends a
  // no-op entry if its log has no entry of this term.
  if (lastLogTerm(s) !== s.currentTerm) appendLogEntry(s, { command: { do: 'noop' } })
  broadcastAppendEntries(step, asked.do === 'change' ? 'changeRequest' : 'clientRequest')
  processPendingLeaderWork(step)
}

/**
 * The leader's rule for a reply to AppendEntries (figure 2). On success, it updates nextIndex and matchIndex for the
 * follower. On failure, it lowers nextIndex and retries.
 */
export function onAppendEntriesReply(
  step: RaftServerHandlerContext,
  reply: RaftMessageOfKind<'appended'>,
  follower: string,
): void {
  const { s, ctx } = step
  const { term, success, index, round } = reply
  if (updateTerm(step, reply, follower)) return
  if (s.role !== 'leader' || term !== s.currentTerm) return ctx.note?.({ kind: 'redundantReplyReceived', follower })
  const confirmsLeadership = round > (s.heardRound[follower] ?? 0)
  if (confirmsLeadership) s.heardRound[follower] = round

  const [matchIndex = 0, nextIndex = 1] = [s.matchIndex[follower], s.nextIndex[follower]]
  // If successful: update nextIndex and matchIndex for the follower.
  if (success && index > matchIndex) return onMatch(step, follower, index)
  // If AppendEntries fails because of log inconsistency: decrement nextIndex and retry.
  if (!success && index + 1 < nextIndex && index >= matchIndex) return onMismatch(step, follower, index + 1)

  // The reply says nothing new about the log, but waiting reads may need it as proof of leadership (section 8).
  if (!confirmsLeadership || s.reads.length === 0) return ctx.note?.({ kind: 'redundantReplyReceived', follower })
  ctx.note?.({ kind: 'leadershipConfirmed', follower })
  serveReads(step)
}

function onMismatch(step: RaftServerHandlerContext, follower: string, nextIndex: number): void {
  step.s.nextIndex[follower] = nextIndex
  step.ctx.note?.({ kind: 'nextIndexLowered', follower, nextIndex })
  replicateToFollower(step, follower)
  serveReads(step)
}

function onMatch(step: RaftServerHandlerContext, follower: string, index: number): void {
  const { s, ctx } = step
  s.matchIndex[follower] = index
  s.nextIndex[follower] = index + 1
  const isCommitted = index <= s.commitIndex
  ctx.note?.({ kind: 'matchIndexRaised', follower, index, isCommitted })
  if (!isCommitted) advanceCommitIndex(step, index)
  if (index < lastLogIndex(s) && !s.isHeld) replicateToFollower(step, follower)
  processPendingLeaderWork(step)
}

const storesEntry =
  ({ s, self }: RaftServerHandlerContext, index: number) =>
  (name: string) =>
    name === self || (s.matchIndex[name] ?? 0) >= index

/**
 * Returns the highest log index, at most `upTo`, whose entry is stored on a majority. The search stops at
 * `commitIndex`.
 */
function lastOnMajority(step: RaftServerHandlerContext, upTo: number): number {
  const configuration = latestClusterConfiguration(step.s, step.settings.servers)
  let index = upTo
  while (index > step.s.commitIndex && !hasMajorityInConfiguration(configuration, storesEntry(step, index))) index--
  return index
}

/**
 * If there is an N > commitIndex such that a majority has matchIndex ≥ N and log[N].term = currentTerm, sets
 * commitIndex = N. An entry from an earlier term is not committed by counting replicas, because a server whose log ends
 * in a later term could still be elected (§5.4.2).
 */
function advanceCommitIndex(step: RaftServerHandlerContext, upTo: number): void {
  const { s, ctx, settings } = step
  const { currentTerm, commitIndex: oldCommitIndex } = s
  const N = lastOnMajority(step, upTo)
  const isOnMajority = N > oldCommitIndex
  const entryTerm = isOnMajority && settings.code.has('commit.ownTerm') ? logTermAt(s, N) : undefined
  const commits = isOnMajority && (entryTerm === undefined || entryTerm === currentTerm)
  const index = isOnMajority ? N : upTo
  ctx.note?.({
    kind: 'replicasCounted',
    index,
    holders: {
      configuration: latestClusterConfiguration(s, settings.servers),
      servers: settings.servers.filter(storesEntry(step, index)),
    },
    isOnMajority,
    entryTerm,
    currentTerm,
    oldCommitIndex,
    commits,
  })
  if (commits) commitAndApplyUpTo(step, N)
}

/**
 * Does all the work that a leader can do without waiting for another reply: commits entries, answers reads and
 * continues a membership change. Such work exists if the leader alone is a majority, or if a new configuration has
 * changed which servers form a majority.
 */
export function processPendingLeaderWork(step: RaftServerHandlerContext): void {
  const { s } = step
  do {
    const N = lastOnMajority(step, lastLogIndex(s))
    if (N > s.commitIndex && logTermAt(s, N) === s.currentTerm) advanceCommitIndex(step, N)
    serveReads(step)
  } while (advanceMembershipChange(step))
}

/**
 * Serves pending reads (§8). A leader may have been deposed without knowing it, so it first waits for a majority to
 * answer a heartbeat that was sent after the read arrived.
 */
function serveReads(step: RaftServerHandlerContext): void {
  const { s, self, settings } = step
  if (s.reads.length === 0 || logTermAt(s, s.commitIndex) !== s.currentTerm) return
  const configuration = latestClusterConfiguration(s, settings.servers)
  const isConfirmed = (round: number) =>
    !settings.code.has('serve.confirm') ||
    hasMajorityInConfiguration(configuration, (name) => name === self || (s.heardRound[name] ?? 0) >= round)
  for (let read = s.reads[0]; read && isConfirmed(read.round); read = s.reads[0]) {
    replyToRaftClient(step, read, readStateMachine(s.machine, read.key))
    s.reads.shift()
  }
}
