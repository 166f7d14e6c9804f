import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { clientAtSentenceStart, clientInSentence, nameWritesOfRead } from '../../../narration/quorum/phrases.ts'
import { changedValueInSentence, keyInSentence, nodeInSentence, say } from '../../../narration/sentence.ts'
import type { QuorumConfig, QuorumScenario } from '../../../protocols/quorum/config.ts'
import {
  type QuorumMessage,
  type QuorumNodeState,
  type QuorumOperationState,
  truncateQuorumLabel,
} from '../../../protocols/quorum/messages.ts'
import {
  type ClientRequest,
  describeMissingReplies,
  type EndOfWait,
  findBlockedRequest,
  findReplyRound,
  listPendingRequests,
  predictEndOfWait,
} from '../beliefs/awaitedReplies.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { formatRequiredReplies } from '../text.ts'
import { describeReachableReplicas, describeStoredValues } from './replicaSentences.ts'

const ENDINGS: Readonly<Record<EndOfWait, string>> = {
  quorum: 'can still get a quorum from the other replicas',
  refusals: 'will fail, since too many replicas refuse to store the value',
  fallback: 'will turn to a fallback node',
  retry: 'will try another replica after the timeout',
  timeout: 'will wait until the timeout',
}

function describeBlockedRequest(frame: Frame, request: ClientRequest): Sentence {
  const [first = '', ...rest] = describeMissingReplies(frame, request) ?? []
  const reason = [typeof first === 'string' ? capitalize(first) : first, ...rest]
  const ending = `The ${request.op.do === 'put' ? 'write' : 'read'} ${ENDINGS[predictEndOfWait(frame, request)]}`
  return say`${reason}, but ${clientInSentence(request.client)} ${changedValueInSentence('does not know')}. ${ending}.`
}

const describeWork = (op: QuorumOperationState): Sentence =>
  op.do === 'put'
    ? say`writes ${truncateQuorumLabel(op.value)} to key ${keyInSentence(op.key)}`
    : say`reads key ${keyInSentence(op.key)}`

function describePendingRequests([first, ...others]: readonly ClientRequest[], config: QuorumConfig) {
  if (first === undefined) return undefined
  const { client, op } = first
  const opening = say`${clientAtSentenceStart(client)} ${describeWork(op)}`
  const [second] = others
  if (others.length > 1 || second?.client === client)
    return say`${opening}. In all, ${changedValueInSentence(`${others.length + 1} requests`)} are in progress.`
  if (second)
    return say`${opening}. ${changedValueInSentence('At the same time')}, ${clientInSentence(second.client)} ${describeWork(second.op)}.`
  const isRepairing = op.do === 'get' && findReplyRound(op).isWrite
  const awaited = isRepairing ? `the acknowledgments of its ${nameWritesOfRead(config)}` : formatRequiredReplies(op)
  return say`${opening} and waits for ${changedValueInSentence(awaited)}.`
}

/** Describes the work that goes on although no client waits for it. */
function describeBackgroundWork(frame: Frame<QuorumNodeState>, config: QuorumConfig): Sentence | undefined {
  const messages = frame.messagesInFlight() as readonly QuorumMessage[]
  if (messages.some(({ kind }) => kind === 'repair'))
    return say`No client is waiting, but a ${changedValueInSentence(nameWritesOfRead(config))} is still in flight.`
  if (messages.some((message) => 'round' in message))
    return say`Replicas run ${changedValueInSentence('anti-entropy')}: they compare their data and exchange the values that differ.`
  for (const node of config.nodes.filter((name) => isNodeUp(frame, name))) {
    const state = asQuorumReplicaState(frame.state(node))
    const hint = state?.handoffTimer === null ? undefined : state?.hints[0]
    if (hint)
      return say`Node ${nodeInSentence(node)} keeps a write for replica ${nodeInSentence(hint.home)} as a ${changedValueInSentence('hint')}, and tries to deliver it.`
  }
  return messages.length > 0 ? say`No client is waiting, but some messages are still in flight.` : undefined
}

/** Describes a client that waits in vain, or else the requests in progress, or else the replicas. */
export function describeQuorumActivity(frame: Frame<QuorumNodeState>, scenario: QuorumScenario): Sentence {
  const { config } = scenario
  const blocked = findBlockedRequest(frame)
  if (blocked) return describeBlockedRequest(frame, blocked)
  return (
    describePendingRequests(listPendingRequests(frame), config) ??
    describeBackgroundWork(frame, config) ??
    say`${describeStoredValues(frame, scenario)} ${describeReachableReplicas(frame, scenario)}`
  )
}
