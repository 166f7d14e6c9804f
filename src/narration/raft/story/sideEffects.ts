import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isAction, isMessageAction } from '../../../engine/run/commonActions.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { type NamedRaftServer, raftServersOf } from '../../../protocols/raft/cluster.ts'
import { lastLogIndex } from '../../../protocols/raft/log.ts'
import type { RaftMessage, RaftNodeState, RaftServerState } from '../../../protocols/raft/state.ts'
import { claimOf, describeOutcomeWithoutChange } from '../../causes/causeSentences.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import type { CausalClaim } from '../../story/labStory.ts'
import { formatLogEntryRange } from '../phrases.ts'
import { explainTermWithoutLeader } from './elections.ts'
import { type FinishedRaftRun, findRaftEvents } from './history.ts'
import { findRaftCompletionMs } from './requests.ts'

type RaftExperiment = FinishedRaftRun['experiments'][number]

interface RaftExplanation {
  readonly says: Sentence
  readonly claim: CausalClaim
}

/** Explains a change from its experiment. Returns undefined if the run shows no reason for its result. */
export function explainRaftChange(run: FinishedRaftRun, experiment: RaftExperiment): RaftExplanation | undefined {
  const { action, step } = experiment.change
  if (!action || !step) return compareElections(run, experiment)
  if (isMessageAction(action)) return explainMessageFault(run, experiment)
  const name = nodeInSentence(step.node ?? '')
  const state = run.end.state(step.node ?? '')
  const explain = (says: Sentence) => ({ says, claim: claimOf(experiment) })
  if (action.do === 'heal') {
    const stepDown = findRaftEvents(run, 'stepDown').find(({ index }) => index > step.index)
    const wasReplaced =
      stepDown &&
      raftServersOf(run.recording.frame(step.index)).some(([, s]) => s.currentTerm > stepDown.before.currentTerm)
    return wasReplaced
      ? explain(
          say`After the partition healed, the old leader ${nodeInSentence(stepDown.node)} saw a higher term and stepped down${experiment.matters ? '' : ', but this healing does not change the outcome'}.`,
        )
      : undefined
  }
  if (experiment.matters || state === undefined) return undefined
  if (state.role === 'client' && action.do === 'crash')
    return explain(say`The crash of client ${name} does not change the outcome, because clients do not vote.`)
  if (state.role === 'client' || action.do !== 'snapshot') return undefined
  return explain(
    state.snapshot.lastIncludedIndex === 0
      ? say`${name} took no snapshot, because it had not applied any entry.`
      : say`The snapshot of ${name} replaces ${formatLogEntryRange(1, state.snapshot.lastIncludedIndex)} without changing any value.`,
  )
}

function compareElections(run: FinishedRaftRun, experiment: RaftExperiment): RaftExplanation | undefined {
  const { repeated, change, matters } = experiment
  const [now, before] = [findRaftCompletionMs(run), findRaftCompletionMs(repeated)]
  const hasFailedTerm = (one: FinishedRaftRun) =>
    findRaftEvents(one, 'candidacy').some(({ after }) => explainTermWithoutLeader(one, after.currentTerm))
  if (!matters || !now || !before || now >= before || !hasFailedTerm(repeated) || hasFailedTerm(run)) return undefined
  const says = say`With ${change.name}, the first election succeeds, so this takes ${now} ms instead of ${before} ms.`
  return { says, claim: claimOf(experiment) }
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

function explainMessageFault(run: FinishedRaftRun, experiment: RaftExperiment): RaftExplanation | undefined {
  const { recording } = run
  const { action, step } = experiment.change
  if (!isAction(action, 'drop', 'delay', 'duplicate')) return undefined
  const record = recording.message(action.message)
  if (!step || !record) return undefined
  const message = record.message as RaftMessage
  const isReply = ['vote', 'preVote', 'appended', 'reply', 'redirect'].includes(message.kind)
  const [caller, callee] = isReply ? [record.to, record.from] : [record.from, record.to]
  const isVote = message.kind === 'vote' || message.kind === 'requestVote'
  const adjective = { drop: 'lost', delay: 'delayed', duplicate: 'duplicated' }[action.do]
  const fault = say`The ${adjective} ${isReply ? 'reply' : 'message'} from ${nodeInSentence(record.from)} to ${nodeInSentence(record.to)}`
  const arrivalStep = record.lost ? Infinity : record.endStep
  const findWinner = (one: FinishedRaftRun) =>
    findRaftEvents(one, 'election').find(({ after }) => isVote && after.currentTerm === message.term)
  const election = findWinner(run)
  if (experiment.matters) {
    const timeout = listAffectedSteps(run, experiment).find(({ kind, node, index, after }) => {
      const isWaiting = node === ('seq' in message ? caller : record.to) && index > step.index && index < arrivalStep
      return (
        kind === 'timer' && isWaiting && ('seq' in message || after?.role === 'candidate') && action.do !== 'duplicate'
      )
    })
    const effect =
      isVote && !election && findWinner(experiment.repeated)?.node === caller
        ? say`cost ${nodeInSentence(caller)} the election in term ${message.term}`
        : timeout && !isVote
          ? say`made ${nodeInSentence(timeout.node ?? '')} time out and ${'seq' in message ? 'retry' : 'start an election'}`
          : undefined
    const says = effect && say`${fault} ${effect}: without this fault, ${describeOutcomeWithoutChange(experiment)}.`
    return says && { says, claim: claimOf(experiment, isVote ? undefined : timeout) }
  }
  const isResent = recording.messages.some(({ from, to, sentStep, lost, endStep, message: other }) => {
    const sent = other as RaftMessage
    const isRetry = 'seq' in message ? 'seq' in sent && sent.seq === message.seq : to === callee && 'isBeat' in sent
    return from === caller && sentStep > step.index && !lost && endStep < arrivalStep && isRetry
  })
  const isDown = [step.index, election?.index ?? recording.length].every(
    (at) => recording.statusAt(record.to, at) === 'crashed',
  )
  const isAppend = message.kind === 'appended' || 'isBeat' in message
  const reasons: [boolean, Sentence][] = [
    [
      isDown && election?.node === caller,
      say`${nodeInSentence(caller)} won without ${nodeInSentence(callee)}, which was down`,
    ],
    [isDown, say`${nodeInSentence(record.to)} was down anyway`],
    [action.do === 'duplicate' && isVote, say`a candidate counts each voter once`],
    [action.do === 'duplicate' && isAppend, say`handling AppendEntries or its reply twice adds no entry`],
    [
      action.do === 'duplicate' && 'seq' in message && !run.scenario.without?.length,
      say`the sequence number identifies the request`,
    ],
    [
      election?.node === caller && election.index < arrivalStep,
      say`${nodeInSentence(caller)} had a majority of the votes without it`,
    ],
    [isResent && 'seq' in message, say`the client retried with the same sequence number`],
    [isResent && isAppend, say`the next AppendEntries made up for it`],
  ]
  const [, reason] = reasons.find(([holds]) => holds) ?? []
  return reason && { says: say`${fault} does not change the outcome, because ${reason}.`, claim: claimOf(experiment) }
}

export function describeStaleRaftLeader({ end }: FinishedRaftRun, [leader]: NamedRaftServer): Sentence | undefined {
  const [name, state] =
    raftServersOf(end).find(
      ([other, { role }]) =>
        role === 'leader' && isNodeUp(end, other) && areSeparatedByPartition(end.networkPartition, leader, other),
    ) ?? []
  return (
    state &&
    say`${nodeInSentence(name ?? '')} still acts as the leader of term ${state.currentTerm} on the other side of the partition.`
  )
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
