import type { Sentence, StepExplanation } from '../../engine/record/stepNote.ts'
import type { RaftReplicationFact } from '../../protocols/raft/facts.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say } from '../sentence.ts'
import { explainStaleTermCheck, formatLogEntryRange, formatRaftTermChange, raftMessageInSentence } from './phrases.ts'

type Handled = Extract<RaftReplicationFact, { kind: 'leaderMessageHandled' }>

/** Describes in one sentence everything that AppendEntries or InstallSnapshot did to its receiver. */
export function describeEffectsOfLeaderMessage(fact: Handled, self: string): StepExplanation[] {
  const { leaderId, message, reply, termChange, checksTerm, isNewLeader } = fact
  const notes = checksTerm
    ? [explainStaleTermCheck(message.kind === 'appendEntries' ? 'append' : 'install', message.term, reply.term)]
    : []
  const actions: Sentence[] = []
  if (termChange) actions.push([formatRaftTermChange(termChange)])
  else if (isNewLeader) actions.push([`accepts ${leaderId} as leader`])
  // Collect the text of each note as a clause, so that the whole step is described in one sentence.
  for (const { says, ...note } of describeLogUpdate(fact)) {
    notes.push(note)
    if (says) actions.push(says)
  }
  const received =
    message.kind === 'installSnapshot'
      ? 'InstallSnapshot'
      : message.entries.length > 0
        ? 'AppendEntries'
        : 'a heartbeat'
  // The sentence mentions the message and the reply only if it then still fits in two lines.
  const isShort = actions.length < 3
  const clauses = joinSentences(isShort ? [say`receives ${received}`, ...actions] : actions)
  return notes.concat({
    says: say`Server ${nodeInSentence(self)} ${clauses}${actions.length === 0 ? ' and has nothing to add to its log' : ''}`,
    sends: isShort ? say`replies with ${raftMessageInSentence(reply)}` : undefined,
  })
}

const change = (text: string): Sentence => [changedValueInSentence(text)]

function describeLogUpdate({ message, reply, update }: Handled): StepExplanation[] {
  const { index } = update
  if (update.outcome === 'staleTerm')
    return [
      { says: say`rejects it, because the sender’s term ${message.term} is older than its own term ${reply.term}` },
    ]
  if (update.outcome === 'snapshotLoaded')
    return [
      { line: 'install.keep', value: String(update.keptEntries) },
      { line: 'install.reset', says: change(`loads the snapshot of ${formatLogEntryRange(1, index)}`) },
    ]
  if (message.kind !== 'appendEntries' || update.outcome === 'snapshotKnown') return []
  const { prevLogIndex, prevLogTerm, leaderCommit } = message
  if (update.outcome === 'mismatch') {
    const { ownTerm } = update
    const says =
      ownTerm === undefined
        ? say`finds that its log is missing entry ${prevLogIndex}`
        : say`finds that its entry ${prevLogIndex} has term ${ownTerm}, not term ${prevLogTerm}`
    return [{ line: 'append.match', value: `${ownTerm ?? 'none'} ≠ ${prevLogTerm}`, outcome: true, says }]
  }
  const { checksMatch, firstNewIndex, oldLastIndex, oldCommitIndex } = update
  const hasConflict = firstNewIndex !== undefined && firstNewIndex <= oldLastIndex
  const commitIndex = Math.min(leaderCommit, index)
  return [
    checksMatch && { line: 'append.match', value: `${prevLogTerm} ≠ ${prevLogTerm}`, outcome: false },
    hasConflict && {
      line: 'append.conflict',
      value: `index ${firstNewIndex}`,
      says: change(`deletes conflicting ${formatLogEntryRange(firstNewIndex, oldLastIndex)}`),
    },
    { line: 'append.commit', value: `${leaderCommit} > ${oldCommitIndex}`, outcome: leaderCommit > oldCommitIndex },
    firstNewIndex !== undefined && {
      line: 'append.store',
      value: `up to index ${index}`,
      says: change(`appends ${hasConflict ? 'new ' : ''}${formatLogEntryRange(firstNewIndex, index)}`),
    },
    commitIndex > oldCommitIndex && { line: 'append.apply', says: change(`sets commitIndex to ${commitIndex}`) },
  ].filter((note) => note !== false)
}
