import {
  changedValueInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { formatLogEntryRange, raftMessageLabel } from '../labels.ts'
import { lastLogIndex, logEntriesBetween, logTermAt } from '../log.ts'
import { concatLogs } from '../longLogs.ts'
import { raftMilestones } from '../milestones.ts'
import type { RaftMessageOfKind, RaftStepContext } from '../state.ts'
import { commitAndApplyUpTo } from './stateMachine.ts'
import { followLeader, isStaleTerm, updateTerm } from './termsAndTimers.ts'

/** The result of handling a leader's message, with sentences that describe its effects. */
interface Result {
  readonly success: boolean
  readonly index: number
  readonly effects: readonly Sentence[]
}

/** The receiver of AppendEntries (figure 2) and of InstallSnapshot (figure 13). */
export function onLeaderMessage(
  turn: RaftStepContext,
  message: RaftMessageOfKind<'appendEntries' | 'installSnapshot'>,
  leader: string,
): void {
  const { s, self, ctx, settings } = turn
  const procedure = message.kind === 'appendEntries' ? 'append' : 'install'
  const termChange = updateTerm(turn, message.term, procedure)
  const isStale = settings.code.has(`${procedure}.older`) && isStaleTerm(turn, message.term, procedure)
  const first = termChange || (!isStale && s.leaderId !== leader && `accepts ${leader} as leader`)
  if (!isStale) followLeader(turn, leader)
  const { success, index, effects } = isStale
    ? {
        success: false,
        index: lastLogIndex(s),
        effects: [
          say`rejects it, because the sender’s term ${message.term} is older than its own term ${s.currentTerm}`,
        ],
      }
    : message.kind === 'appendEntries'
      ? appendEntries(turn, message)
      : installSnapshot(turn, message)
  // The reply repeats the heartbeat round, unless the message is from an old term. The sender may be leader again by
  // now, and must not count an old round as a confirmation in its new term.
  const answer = {
    kind: 'appended',
    term: s.currentTerm,
    success,
    index,
    isBeat: message.isBeat,
    round: isStale ? 0 : message.round,
  } as const
  ctx.send(leader, answer)
  const actions = first ? [[first], ...effects] : effects
  const received =
    message.kind === 'installSnapshot'
      ? 'InstallSnapshot'
      : message.entries.length > 0
        ? 'AppendEntries'
        : 'a heartbeat'
  // The sentence mentions the received message and the reply only if there are fewer than three other actions. This
  // keeps it within two lines.
  const all = actions.length < 3 ? [say`receives ${received}`, ...actions] : actions
  const clauses = all.flatMap((action, i) => [i === 0 ? ' ' : i === all.length - 1 ? ' and ' : ', ', ...action])
  ctx.announce?.({
    ...(actions.length === 0 && message.isBeat && { routine: true }),
    says: say`Server ${nodeInSentence(self)}${clauses}${actions.length === 0 ? ' and has nothing to add to its log' : ''}`,
    ...(actions.length < 3 && { sends: say`replies with ${messageInSentence(raftMessageLabel(answer))}` }),
  })
}

function appendEntries(
  turn: RaftStepContext,
  { prevLogIndex, prevLogTerm, entries, leaderCommit }: RaftMessageOfKind<'appendEntries'>,
): Result {
  const { s, self, ctx, settings } = turn
  const last = lastLogIndex(s)
  // Entries covered by a snapshot are committed, so they match the leader's entries.
  const has = (index: number, term: number) => index <= s.snapshot.lastIncludedIndex || logTermAt(s, index) === term
  if (settings.code.has('append.match') || prevLogIndex > last) {
    const matches = has(prevLogIndex, prevLogTerm)
    const own = matches ? prevLogTerm : logTermAt(s, prevLogIndex)
    ctx.explain?.({ line: 'append.match', value: `${own ?? 'none'} ≠ ${prevLogTerm}`, outcome: !matches })
    if (!matches)
      return {
        success: false,
        index: Math.min(prevLogIndex - 1, last),
        effects: [
          own === undefined
            ? say`finds that its log is missing entry ${prevLogIndex}`
            : say`finds that its entry ${prevLogIndex} has term ${own}, not term ${prevLogTerm}`,
        ],
      }
  }
  const effects: Sentence[] = []
  const index = prevLogIndex + entries.length
  const firstNew = entries.findIndex(({ term }, i) => !has(prevLogIndex + 1 + i, term))
  if (firstNew >= 0) {
    const from = prevLogIndex + 1 + firstNew
    if (from <= last) {
      effects.push([changedValueInSentence(`deletes conflicting ${formatLogEntryRange(from, last)}`)])
      ctx.announce?.({
        line: 'append.conflict',
        value: `index ${from}`,
        milestone: raftMilestones.truncateLog(self, from),
      })
    }
    s.log = concatLogs(from > last ? s.log : logEntriesBetween(s, 0, from - 1), entries.slice(firstNew))
    effects.push([changedValueInSentence(`appends ${from <= last ? 'new ' : ''}${formatLogEntryRange(from, index)}`)])
  }
  ctx.explain?.({
    line: 'append.commit',
    value: `${leaderCommit} > ${s.commitIndex}`,
    outcome: leaderCommit > s.commitIndex,
  })
  if (firstNew >= 0) ctx.explain?.({ line: 'append.store', value: `up to index ${index}` })
  const committed = Math.min(leaderCommit, index)
  if (committed > s.commitIndex) {
    effects.push([changedValueInSentence(`sets commitIndex to ${committed}`)])
    ctx.explain?.({ line: 'append.apply' })
    commitAndApplyUpTo(turn, committed)
  }
  return { success: true, index, effects }
}

function installSnapshot(
  { s, self, ctx }: RaftStepContext,
  { snapshot }: RaftMessageOfKind<'installSnapshot'>,
): Result {
  const index = snapshot.lastIncludedIndex
  if (index <= s.commitIndex) return { success: true, index, effects: [] }
  s.log = logTermAt(s, index) === snapshot.lastIncludedTerm ? logEntriesBetween(s, index) : Object.freeze([])
  s.snapshot = snapshot
  s.machine = snapshot.machine
  s.commitIndex = index
  ctx.explain?.({ line: 'install.keep', value: String(s.log.length) })
  ctx.announce?.({ line: 'install.reset', milestone: raftMilestones.installSnapshot(self) })
  return {
    success: true,
    index,
    effects: [[changedValueInSentence(`loads the snapshot of ${formatLogEntryRange(1, index)}`)]],
  }
}
