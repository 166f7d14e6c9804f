import type { MessageId } from '../../../engine/kernel/instruction.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { type NamedRaftServer, raftServersOf } from '../../../protocols/raft/cluster.ts'
import { lastLogIndex } from '../../../protocols/raft/log.ts'
import type { RaftMessage, RaftNodeState, RaftServerState } from '../../../protocols/raft/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import type { UserChange } from '../../story/labStory.ts'
import { formatLogEntryRange } from '../phrases.ts'
import { explainTermWithoutLeader, formatServersReachedByLeader, serversAre } from './elections.ts'
import { type FinishedRaftRun, findRaftEvents } from './history.ts'

/** Explains how a cluster that ends with a leader dealt with a user's change. */
export function explainEffectOfRaftChange(
  run: FinishedRaftRun,
  change: UserChange<RaftNodeState>,
  leader: NamedRaftServer,
): Sentence | undefined {
  const { action, step } = change
  if (action.message !== undefined) return explainMessageFault(run, change)
  if (action.do === 'partition') {
    const heal = run.recording.steps.find(({ kind, index }) => kind === 'heal' && index > step.index)
    if (run.end.networkPartition || heal === undefined)
      return explainIsolatedServers(run, leader) ?? say`The partition separates the leader from no live server.`
    const isSameLeader = run.recording.stateAt(leader[0], step.index)?.role === 'leader'
    return say`The partition healed after ${Math.round((heal.time_us - step.time_us) / 1000)} ms, ${isSameLeader ? 'and the leader stayed the same' : 'so all servers can reach the leader again'}.`
  }
  if (action.do === 'heal') {
    const [old] =
      raftServersOf(run.recording.frame(step.index)).find(
        ([name, { role }]) => role === 'leader' && run.end.state(name)?.role === 'follower',
      ) ?? []
    return old
      ? say`After the partition healed, the old leader ${nodeInSentence(old)} saw a higher term and stepped down.`
      : undefined
  }
  if (action.do === 'hold') return say`The timers are frozen, so no server sends heartbeats or times out.`
  const { node } = step
  const state = node === null ? undefined : run.end.state(node)
  if (node === null || state === undefined) return undefined
  const name = nodeInSentence(node)
  if (state.role === 'client')
    return action.do === 'crash'
      ? say`The crash of client ${name} does not matter to the servers, because clients do not vote.`
      : undefined
  if (action.do === 'snapshot')
    return state.snapshot.lastIncludedIndex === 0
      ? say`${name} took no snapshot, because it had not applied any entry.`
      : say`The snapshot of ${name} replaces ${formatLogEntryRange(1, state.snapshot.lastIncludedIndex)} without changing any value.`
  if (!isNodeUp(run.end, node)) return state.role === 'leader' ? undefined : explainCrashedServers(run, leader)
  if (action.do === 'recover' && state.role === 'follower')
    return state.leaderId === leader[0] && lastLogIndex(state) === lastLogIndex(leader[1])
      ? say`${name} is back as a follower, and the leader has brought it up to date.`
      : say`${name} is back as a follower, but has not caught up with the leader yet.`
  return undefined
}

/** Says how the server that recovers in `step` gets the entries that it missed. Returns undefined if it gets none. */
export function explainRaftCatchUp(
  run: FinishedRaftRun,
  { kind, node, index, after }: Step<RaftNodeState>,
  [, leader]: NamedRaftServer,
): Sentence | undefined {
  const now = run.end.state(node ?? '')
  if (kind !== 'recover' || node === null || after?.role !== 'follower' || now?.role !== 'follower') return undefined
  const [first, last] = [lastLogIndex(after) + 1, lastLogIndex(now)]
  if (first > last || last !== lastLogIndex(leader)) return undefined
  const has = (event: 'snapshotInstall' | 'truncation') =>
    findRaftEvents(run, event).some((step) => step.node === node && step.index > index)
  const cause = has('snapshotInstall')
    ? 'sent it a snapshot in place of the discarded entries'
    : has('truncation')
      ? 'replaced its conflicting entries through AppendEntries'
      : `sent it ${formatLogEntryRange(first, last)} through AppendEntries`
  return say`${nodeInSentence(node)} ${changedValueInSentence('catches up as a follower')}, because the leader ${cause}.`
}

function explainMessageFault(run: FinishedRaftRun, { action, step }: UserChange<RaftNodeState>): Sentence | undefined {
  const { messages } = run.recording
  const record = run.recording.message(action.message as MessageId)
  if (record === undefined) return undefined
  const message = record.message as RaftMessage
  const isReply = ['vote', 'preVote', 'appended', 'reply', 'redirect'].includes(message.kind)
  const [caller, callee] = isReply ? [record.to, record.from] : [record.from, record.to]
  const isVote = message.kind === 'vote' || message.kind === 'requestVote'
  if (message.kind === 'preVote' || message.kind === 'requestPreVote')
    return say`A pre-vote changes no term, so a fault in it only affects when an election starts.`
  if (action.do === 'duplicate') {
    if (isVote) return say`The duplicate adds no vote, because a candidate counts each voter once.`
    if (!('seq' in message))
      return say`The duplicate does no harm, because handling AppendEntries or its reply twice adds no entry.`
    return run.scenario.without?.includes('commit.once')
      ? undefined
      : say`The duplicate is not applied twice, because the sequence number identifies the request.`
  }
  if (action.do !== 'drop' && action.do !== 'delay') return undefined
  const fault = `${action.do === 'drop' ? 'lost' : 'delayed'} ${isReply ? 'reply' : 'message'}`
  const arrivalStep = record.lost ? Infinity : record.endStep
  if (isVote) {
    const election = findRaftEvents(run, 'election').find(({ after }) => after.currentTerm === message.term)
    if (election === undefined) return explainTermWithoutLeader(run, message.term)
    if (election.node !== caller)
      return say`The ${fault} belonged to ${nodeInSentence(caller)}, which did not win term ${message.term}.`
    if (!isReply && [step.index, election.index].every((at) => run.recording.statusAt(callee, at) === 'crashed'))
      return say`${nodeInSentence(caller)} won without ${nodeInSentence(callee)}, which was down and could not vote anyway.`
    if (election.index < arrivalStep)
      return say`${nodeInSentence(caller)} did not need the ${fault}, because any majority of the votes is enough.`
  } else {
    const isResent = messages.some(({ from, to, sentStep, lost, endStep, message: other }) => {
      const sent = other as RaftMessage
      const isRetry = 'seq' in message ? 'seq' in sent && sent.seq === message.seq : to === callee && 'isBeat' in sent
      return from === caller && sentStep > step.index && !lost && endStep < arrivalStep && isRetry
    })
    if (isResent)
      return 'seq' in message
        ? say`Client ${nodeInSentence(caller)} made up for the ${fault} by retrying with the same sequence number.`
        : say`The next AppendEntries from ${nodeInSentence(caller)} to ${nodeInSentence(callee)} made up for the ${fault}.`
  }
  if (arrivalStep <= run.recording.length)
    return say`The ${fault} arrived in the end: a delay can slow Raft down, but cannot make it unsafe.`
  return 'seq' in message ? undefined : say`A leader needs only a majority, so it does not wait for the ${fault}.`
}

export function explainIsolatedServers({ end }: FinishedRaftRun, [leader]: NamedRaftServer): Sentence | undefined {
  const isolated = raftServersOf(end).filter(
    ([name]) => isNodeUp(end, name) && areSeparatedByPartition(end.networkPartition, leader, name),
  )
  const stale = isolated.find(([, { role }]) => role === 'leader')
  if (stale)
    return say`${nodeInSentence(stale[0])} still acts as the leader of term ${stale[1].currentTerm} on the other side of the partition.`
  if (isolated.length === 0) return undefined
  return say`${serversAre(isolated.map(([name]) => name))} behind the partition, but the leader’s side is a majority.`
}

export function explainCrashedServers(run: FinishedRaftRun, leader: NamedRaftServer): Sentence | undefined {
  const down = run.scenario.config.servers.filter((name) => !isNodeUp(run.end, name))
  if (down.length === 0) return undefined
  return say`${serversAre(down)} down, but ${formatServersReachedByLeader(run, leader)} are enough to commit.`
}

/** Returns the sentences about the mechanisms that this run has used, most specific first. */
export function describeRaftMechanisms(run: FinishedRaftRun, [leader, state]: NamedRaftServer): Sentence[] {
  const { recording } = run
  const sentences: Sentence[] = []
  const install = findRaftEvents(run, 'snapshotInstall').at(-1)
  if (install)
    sentences.push(
      say`${nodeInSentence(install.node)} caught up from a snapshot, because the leader had discarded the entries that it lacked.`,
    )
  const truncated = distinctItems(findRaftEvents(run, 'truncation').map(({ node }) => node))
  if (truncated.length > 0)
    sentences.push(say`${nodesInSentence(truncated)} deleted entries that conflicted with the leader’s log.`)
  const duplicate = run.facts('requestAccepted')?.find(({ fact }) => fact.isDuplicate)
  if (duplicate)
    sentences.push(
      say`The leader recognized a repeated request of client ${nodeInSentence(duplicate.fact.client)} and did not apply it again.`,
    )
  const refusal = run.facts('preVoteDecided')?.findLast(({ fact }) => fact.hasLiveLeader)
  if (refusal && state.currentTerm === (recording.stateAt(leader, 0) as RaftServerState).currentTerm)
    sentences.push(
      say`${nodeInSentence(refusal.fact.candidateId)} could not start a new term, because its pre-vote was refused while the leader was alive.`,
    )
  const recovery = recording.steps.findLast(({ kind, after }) => kind === 'recover' && after?.role === 'follower')
  if (recovery && !install) {
    const name = recovery.node as string
    const now = run.end.state(name) as RaftServerState
    if (now.role === 'follower' && lastLogIndex(now) > lastLogIndex(recovery.after as RaftServerState))
      sentences.push(
        say`${nodeInSentence(name)} caught up through AppendEntries, because the leader still had the missing entries in its log.`,
      )
  }
  return sentences
}
