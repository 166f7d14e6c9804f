import { range } from 'd3-array'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import {
  clientInSentence,
  formatQuorumProgress,
  nameWritesOfRead,
  replicasInSentence,
} from '../../../narration/quorum/phrases.ts'
import { formatShortReplicaValue, isStaleQuorumRead } from '../../../narration/quorum/story/finding.ts'
import { changedValueInSentence, keyInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import { countWords } from '../../../narration/story/concludeRun.ts'
import type { QuorumAction, QuorumConfig } from '../../../protocols/quorum/config.ts'
import { areConcurrent, didOperationSucceed } from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  type QuorumGetResult,
  type QuorumNodeState,
  type QuorumPutResult,
  truncateQuorumLabel,
} from '../../../protocols/quorum/messages.ts'
import { formsQuorum, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import type { SettledChange } from '../../../scene/builder/builderRules.ts'
import { isStartedByUser } from '../../../scene/builder/startedByUser.ts'
import { isQuorumPut, type QuorumOperation, quorumOperationsOf, quorumOperationsOnKey } from '../model/typedFrame.ts'
import { describeReachableReplicas, describeStoredValues, hasSeveralKeys } from './replicaSentences.ts'

type QuorumChange = SettledChange<QuorumNodeState, QuorumConfig, QuorumAction>

/** A sentence about the replicas is omitted if the text would become longer than this. */
const MAX_WORDS = 30
/** More requests are counted, and only one of them is described. */
const MAX_DESCRIBED_REQUESTS = 2

function describeReadValue(read: QuorumOperation, frame: Frame): Sentence {
  const { copy, answers } = read.result as QuorumGetResult
  const value = formatShortReplicaValue(copy)
  const used = say`used ${replicasInSentence(sendersOfReplies(answers))}`
  if (isStaleQuorumRead(read)) return say`${used} and ${wrongValueInSentence(`returned ${value}, which is stale`)}`
  const write = quorumOperationsOnKey(frame, read.description.key)
    .filter(isQuorumPut)
    .findLast((put) => put.result !== undefined && areConcurrent(put, read))
  const context = write ? say`was concurrent with the write of ${truncateQuorumLabel(write.description.value)}` : used
  return say`${context} and ${changedValueInSentence(`returned ${value}`)}`
}

/** Completes "The read …" or "The write …". */
function describeResult(operation: QuorumOperation, { after, scenario: { config } }: QuorumChange): Sentence {
  const { description, node } = operation
  const result = operation.result as QuorumPutResult | QuorumGetResult | undefined
  // Every request has a timeout, so only a crash leaves a request without a result.
  if (result === undefined) return say`${wrongValueInSentence('had no result')} when ${clientInSentence(node)} crashed`
  const isWrite = 'acks' in result
  const senders = isWrite ? result.acks : sendersOfReplies(result.answers)
  const isShort = config.scheme !== 'leader' && !formsQuorum(senders, description)
  const progress = isShort
    ? ` with ${formatQuorumProgress(senders, description, isWrite ? 'acknowledgment' : 'response')}`
    : ''
  if (result.status === 'ok')
    return isWrite ? say`${changedValueInSentence('succeeded')}${progress}` : describeReadValue(operation, after)
  const phase = !isWrite && !isShort && config.scheme !== 'leader' ? ` in its ${nameWritesOfRead(config)}` : ''
  return result.status === 'failed'
    ? say`${wrongValueInSentence('was refused')}${phase}`
    : say`${wrongValueInSentence('timed out')}${progress}${phase}`
}

/** Completes "Before …" for an action that changes which replicas or values a request can reach. */
function describeFault(action: QuorumAction | undefined, { after }: QuorumChange): Sentence | undefined {
  const nameNode = (node: string | number) =>
    after.state(node)?.role === 'replica' ? replicasInSentence([String(node)]) : clientInSentence(node)
  switch (action?.do) {
    case 'crash':
      return say`${nameNode(action.node)} crashed`
    case 'recover':
      return say`${nameNode(action.node)} recovered`
    case 'wipe':
      return say`${nameNode(action.node)} lost its data`
    case 'partition':
      return ['the partition']
    case 'heal':
      return ['the partition healed']
    default:
      return undefined
  }
}

/** The page names all gestures first, so a request would seem to have ended after a fault that it never met. */
function describeLaterFault({ id }: QuorumOperation, change: QuorumChange): Sentence | undefined {
  const end = change.after.recording.returnedStep(id)
  return change.gestures
    .filter(({ step }) => step > end)
    .map(({ actions }) => describeFault(actions[0], change))
    .find((fault) => fault !== undefined)
}

function describeRequest(operation: QuorumOperation, readName: string, change: QuorumChange): Sentence {
  const { description } = operation
  const isWrite = description.do === 'put'
  const name = isWrite ? `the write of ${truncateQuorumLabel(description.value)}` : readName
  const key = hasSeveralKeys(change.after) ? say` ${isWrite ? 'to' : 'of'} key ${keyInSentence(description.key)}` : []
  const fault = describeLaterFault(operation, change)
  return say`${fault ? say`Before ${fault}, ${name}` : capitalize(name)}${key} ${describeResult(operation, change)}.`
}

/** Continues a count of successful requests, which would otherwise all seem to have survived the last fault. */
function countSuccessesBeforeFault(requests: readonly QuorumOperation[], change: QuorumChange): Sentence {
  const gesture = change.gestures.findLast(({ actions }) => describeFault(actions[0], change) !== undefined)
  const fault = describeFault(gesture?.actions[0], change)
  if (gesture === undefined || fault === undefined) return []
  const { length } = requests.filter(
    (request) => didOperationSucceed(request) && change.after.recording.returnedStep(request.id) < gesture.step,
  )
  return length > 0 ? say`, ${length} of them before ${fault}` : []
}

function describeRequests(change: QuorumChange): Sentence[] {
  const { before, after } = change
  const requests = quorumOperationsOf(after).filter(
    ({ id, result }, i) =>
      i >= before.operations.length || (result !== undefined && after.recording.returnedStep(id) > before.cursor),
  )
  const hasSeveralReads = requests.filter((request) => !isQuorumPut(request)).length > 1
  if (requests.length <= MAX_DESCRIBED_REQUESTS)
    return requests.map((request, i) =>
      describeRequest(request, hasSeveralReads ? `the ${i === 0 ? 'first' : 'second'} read` : 'the read', change),
    )
  const failed = requests.filter((request) => !didOperationSucceed(request))
  const example =
    requests.findLast(isStaleQuorumRead) ??
    failed.at(-1) ??
    requests.findLast((request) => isStartedByUser(request, change)) ??
    (requests.at(-1) as QuorumOperation)
  const count = failed.length === 0 ? 'All' : `${requests.length - failed.length || 'None'} of the`
  const early = describeLaterFault(example, change) ? [] : countSuccessesBeforeFault(requests, change)
  return [
    say`${count} ${requests.length} requests succeeded${early}.`,
    describeRequest(example, hasSeveralReads ? 'one read' : 'the read', change),
  ]
}

/** Without this sentence, a write that the opening write has replaced would seem to be lost. */
function describeLateOpeningWrite(change: QuorumChange): Sentence[] {
  const writes = quorumOperationsOf(change.after).slice(change.before.operations.length).filter(isQuorumPut)
  const last = writes.at(-1)
  if (last === undefined || writes.length === 1 || isStartedByUser(last, change)) return []
  return [say`The write of ${truncateQuorumLabel(last.description.value)} was the last write to start.`]
}

/** Without this sentence, the values that a write has stored would seem to be the result of anti-entropy. */
function describeAntiEntropy({ before, after, gestures }: QuorumChange): Sentence[] {
  if (!gestures.some(({ actions }) => actions[0]?.do === 'antiEntropy')) return []
  const updated = range(before.cursor + 1, after.cursor + 1).flatMap((index) => {
    const step = after.recording.step(index)
    if (step?.kind !== 'message' || fieldsOf(step.input).kind !== 'copies') return []
    return areEqualAsJson(fieldsOf(step.before).copies, fieldsOf(step.after).copies) ? [] : String(step.node)
  })
  const names = distinctItems(updated).sort()
  return [say`Anti-entropy updated ${names.length > 0 ? replicasInSentence(names) : 'no replica'}.`]
}

/** Whether the user last started anti-entropy before any request had started. */
function isAntiEntropyFirst({ before, after, gestures }: QuorumChange): boolean {
  const gesture = gestures.findLast(({ actions }) => actions[0]?.do === 'antiEntropy')
  return gesture !== undefined && after.recording.operationsAt(gesture.step).length === before.operations.length
}

const hasReachabilityChanged = ({ before, after, scenario }: QuorumChange): boolean =>
  before.networkPartition?.join(';') !== after.networkPartition?.join(';') ||
  scenario.config.nodes.some((name) => before.status(name) !== after.status(name))

/** Gives the results of the requests, and then the state of the replicas as far as the length allows. */
export function describeQuorumChange(change: QuorumChange): Sentence {
  const { after, scenario } = change
  const requests = [...describeRequests(change), ...describeLateOpeningWrite(change)]
  const antiEntropy = describeAntiEntropy(change)
  const sentences = isAntiEntropyFirst(change) ? [...antiEntropy, ...requests] : [...requests, ...antiEntropy]
  const values = describeStoredValues(after, scenario)
  const reachable = hasReachabilityChanged(change) ? [describeReachableReplicas(after, scenario)] : []
  const join = (parts: readonly Sentence[]): Sentence => parts.flatMap((part, i) => (i === 0 ? part : [' ', ...part]))
  for (const next of sentences.length > 0 ? [values, ...reachable] : [...reachable, values])
    if (sentences.length === 0 || countWords(join([...sentences, next])) <= MAX_WORDS) sentences.push(next)
  return join(sentences)
}
