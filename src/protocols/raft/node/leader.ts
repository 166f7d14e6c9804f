import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import {
  describeCountTowardMajority,
  formatLogEntryRange,
  formatRaftCommand,
  formatRaftRequest,
  raftMessageLabel,
} from '../labels.ts'
import {
  appendLogEntry,
  formatCountTowardMajority,
  hasMajorityInConfiguration,
  lastLogIndex,
  lastLogTerm,
  latestConfiguration,
  logTermAt,
} from '../log.ts'
import { raftMilestones } from '../milestones.ts'
import type { RaftMessageOfKind, RaftStepContext } from '../state.ts'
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

/** Handles a client's request (§5.3 and §8). */
export function onRaftClientRequest(
  turn: RaftStepContext,
  { seq, asked }: RaftMessageOfKind<'request'>,
  client: string,
): void {
  const { s, self, ctx, settings } = turn
  const serial = Object.freeze({ client, seq })
  ctx.explain?.({ line: 'serve.redirect', value: s.role, outcome: s.role !== 'leader' })
  if (s.role !== 'leader') {
    const redirect = { kind: 'redirect', seq, leaderId: s.leaderId } as const
    ctx.send(client, redirect)
    return ctx.explain?.({
      says: say`Server ${nodeInSentence(self)} is not the leader, so it cannot handle the request`,
      sends: say`sends ${messageInSentence(raftMessageLabel(redirect))} to client ${nodeInSentence(client)}`,
    })
  }
  const isKnown = settings.code.has('serve.known') && isRequestApplied(s.machine, serial)
  if (settings.code.has('serve.known')) ctx.explain?.({ line: 'serve.known', value: `seq ${seq}`, outcome: isKnown })
  if (isKnown) {
    ctx.explain?.({
      says: say`Leader ${nodeInSentence(self)} detects a duplicate: it has already applied request ${seq} of client ${nodeInSentence(client)}`,
    })
    return sendSavedReply(turn, serial)
  }
  if (asked.do === 'change') {
    s.goal = Object.freeze({ members: Object.freeze([...asked.members]), serial })
    ctx.explain?.({
      line: 'change.catchUp',
      says: say`Leader ${nodeInSentence(self)} is asked to change the membership`,
    })
  } else if (asked.do === 'get' && settings.readIndex) {
    s.reads.push({ ...serial, key: asked.key, round: ++s.round })
    ctx.explain?.({
      line: 'serve.read',
      says: say`Leader ${nodeInSentence(self)} does not add ${messageInSentence(formatRaftRequest(asked))} to its log, but must check that it is still the leader`,
    })
  } else {
    appendLogEntry(s, { command: asked, serial })
    ctx.explain?.({
      line: 'serve.append',
      value: `index ${lastLogIndex(s)}`,
      says: say`Leader ${nodeInSentence(self)} ${changedValueInSentence(`appends ${formatRaftCommand(asked)}`)} to its log as entry ${lastLogIndex(s)}`,
    })
  }
  // A new leader does not know which entries are committed until it commits an entry of its own term. So it appends a
  // no-op entry if its log has no entry of this term.
  if (lastLogTerm(s) !== s.currentTerm) appendLogEntry(s, { command: { do: 'noop' } })
  broadcastAppendEntries(turn, asked.do === 'change' ? 'change.catchUp' : 'serve.send')
  processPendingLeaderWork(turn)
}

export function onAppendEntriesReply(
  turn: RaftStepContext,
  { term, success, index, round }: RaftMessageOfKind<'appended'>,
  follower: string,
): void {
  const { s, self, ctx } = turn
  const termChange = updateTerm(turn, term, 'commit')
  if (termChange)
    return ctx.explain?.({
      says: say`Server ${nodeInSentence(self)} receives a reply from ${nodeInSentence(follower)} and ${changedValueInSentence(termChange)}`,
    })
  const isCurrent = s.role === 'leader' && term === s.currentTerm
  const [match = 0, next = 1] = [s.matchIndex[follower], s.nextIndex[follower]]
  const confirms = isCurrent && round > (s.heardRound[follower] ?? 0)
  if (confirms) s.heardRound[follower] = round
  if (isCurrent && success && index > match) return onMatch(turn, follower, index)
  if (isCurrent && !success && index + 1 < next && index >= match) {
    s.nextIndex[follower] = index + 1
    ctx.explain?.({
      line: 'commit.back',
      value: 'failure',
      outcome: true,
      says: say`Leader ${nodeInSentence(self)} learns that the log of ${nodeInSentence(follower)} does not match its own, and ${changedValueInSentence(`lowers nextIndex to ${index + 1}`)}`,
    })
    replicateToFollower(turn, follower)
  } else if (confirms && s.reads.length > 0)
    ctx.explain?.({
      line: 'serve.confirm',
      says: say`Server ${nodeInSentence(follower)} confirms that ${nodeInSentence(self)} is still the leader, so ${nodeInSentence(self)} checks whether it can answer the waiting reads`,
    })
  else
    return ctx.announce?.({
      routine: true,
      says: say`Server ${nodeInSentence(self)} receives a reply from ${nodeInSentence(follower)} that contains no new information`,
    })
  serveReads(turn)
}

function onMatch(turn: RaftStepContext, follower: string, index: number): void {
  const { s, self, ctx } = turn
  s.matchIndex[follower] = index
  s.nextIndex[follower] = index + 1
  ctx.explain?.({ line: 'commit.match', value: String(index) })
  if (index <= s.commitIndex)
    ctx.explain?.({
      says: say`Leader ${nodeInSentence(self)} records that ${nodeInSentence(follower)} now stores entry ${index}, which is already committed`,
    })
  else tryCommit(turn, index)
  if (index < lastLogIndex(s) && !s.isHeld) replicateToFollower(turn, follower)
  processPendingLeaderWork(turn)
}

const storesEntry =
  ({ s, self }: RaftStepContext, index: number) =>
  (name: string) =>
    name === self || (s.matchIndex[name] ?? 0) >= index

/**
 * Returns the highest log index, at most `upTo`, whose entry is stored on a majority. The search stops at
 * `commitIndex`.
 */
function lastOnMajority(turn: RaftStepContext, upTo: number): number {
  const configuration = latestConfiguration(turn.s, turn.settings.servers)
  let index = upTo
  while (index > turn.s.commitIndex && !hasMajorityInConfiguration(configuration, storesEntry(turn, index))) index--
  return index
}

/**
 * Commits the entries that a majority stores. An entry from an earlier term is not committed by counting replicas,
 * because a server whose log ends in a later term could still be elected (§5.4.2).
 */
function tryCommit(turn: RaftStepContext, upTo: number): void {
  const { s, self, ctx, settings } = turn
  const found = lastOnMajority(turn, upTo)
  const isOnMajority = found > s.commitIndex
  const n = isOnMajority ? found : upTo
  const replicaCount = ctx.explain
    ? formatCountTowardMajority(latestConfiguration(s, settings.servers), storesEntry(turn, n))
    : ''
  const holders = ctx.explain
    ? describeCountTowardMajority(latestConfiguration(s, settings.servers), storesEntry(turn, n))
    : ''
  const knows = say`Leader ${nodeInSentence(self)} knows that entry ${n} is on ${holders}`
  ctx.explain?.({ line: 'commit.majority', value: replicaCount, outcome: isOnMajority })
  if (!isOnMajority) return ctx.explain?.({ says: say`${knows}, which is not enough to commit it` })
  if (settings.code.has('commit.ownTerm')) {
    const term = logTermAt(s, n) as number
    ctx.explain?.({ line: 'commit.ownTerm', value: `${term} = ${s.currentTerm}`, outcome: term === s.currentTerm })
    if (term !== s.currentTerm)
      return ctx.explain?.({
        says: say`${knows}, but does not commit it: the entry is from term ${term}, not the current term ${s.currentTerm}`,
      })
  }
  ctx.announce?.({
    line: 'commit.apply',
    says: say`Leader ${nodeInSentence(self)} ${changedValueInSentence(`commits ${formatLogEntryRange(s.commitIndex + 1, n)}`)}, ${n === s.commitIndex + 1 ? 'which' : `because entry ${n}`} is on a majority (${holders})`,
    milestone: raftMilestones.commit(self, n),
  })
  commitAndApplyUpTo(turn, n)
}

/**
 * Does all the work that a leader can do without waiting for another reply: commits entries, answers reads and
 * continues a membership change. Such work exists if the leader alone is a majority, or if a new configuration has
 * changed which servers form a majority.
 */
export function processPendingLeaderWork(turn: RaftStepContext): void {
  const { s } = turn
  do {
    const n = lastOnMajority(turn, lastLogIndex(s))
    if (n > s.commitIndex && logTermAt(s, n) === s.currentTerm) tryCommit(turn, n)
    serveReads(turn)
  } while (advanceMembershipChange(turn))
}

/**
 * Serves pending reads (§8). A leader may have been deposed without knowing it, so it first waits for a majority to
 * answer a heartbeat that was sent after the read arrived.
 */
function serveReads(turn: RaftStepContext): void {
  const { s, self, settings } = turn
  if (s.reads.length === 0 || logTermAt(s, s.commitIndex) !== s.currentTerm) return
  const configuration = latestConfiguration(s, settings.servers)
  const isConfirmed = (round: number) =>
    !settings.code.has('serve.confirm') ||
    hasMajorityInConfiguration(configuration, (name) => name === self || (s.heardRound[name] ?? 0) >= round)
  for (let read = s.reads[0]; read && isConfirmed(read.round); read = s.reads[0]) {
    replyToRaftClient(turn, read, readStateMachine(s.machine, read.key))
    s.reads.shift()
  }
}
