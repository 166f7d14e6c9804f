import { distinctItems } from '../../engine/text/collections.ts'
import {
  createQuizChoiceForNode,
  describeStepTrigger,
  messagesSentByStep,
  type QuizQuestionGenerator,
} from '../../features/predict/question.ts'
import { clientAtSentenceStart } from '../../narration/quorum/phrases.ts'
import { messageInSentence, say } from '../../narration/sentence.ts'
import {
  didOperationSucceed,
  findNewestPut,
  findPutByVersion,
} from '../../protocols/quorum/invariants/checkOperation.ts'
import {
  formatReplicaValue,
  type QuorumGetResult,
  type QuorumPutResult,
  type QuorumRequest,
} from '../../protocols/quorum/messages.ts'
import { sendersOfReplies } from '../../protocols/quorum/votes.ts'
import { isQuorumPut, quorumOperationsOnKey, verdictOnQuorumGet } from './model/typedFrame.ts'

const askOverlap: QuizQuestionGenerator = (step, trace) => {
  const { recording } = trace
  const invoked = recording.operationRecords.find(({ invokedStep }) => invokedStep === step.index)
  const get = invoked?.operation.description as QuorumRequest | undefined
  if (get?.do !== 'get') return undefined
  const put = findNewestPut(
    quorumOperationsOnKey(recording.frame(step.index), get.key).filter(isQuorumPut).filter(didOperationSucceed),
  )
  const read = distinctItems(messagesSentByStep(step, trace).map(({ to }) => String(to))).sort()
  if (put === undefined || read.length === 0) return undefined
  const { acks } = put.result as QuorumPutResult
  const { value } = put.description as QuorumRequest & { do: 'put' }
  const both = read.filter((name) => acks.includes(name))
  return {
    kind: 'overlap',
    prompt: say`${clientAtSentenceStart(step.node)} will read from ${read.join(', ')}. Which of these replicas is in the write quorum of ${messageInSentence(`put(${get.key}, ${value})`)}?`,
    choices: [
      ...read.map((name) => createQuizChoiceForNode(name, both.includes(name))),
      { label: 'None of them', isRight: both.length === 0 },
    ],
    reason: `The write quorum is ${acks.join(', ')}. ${both.length === 0 ? `The quorums do not overlap, so the read can miss the value ${value}.` : `A response from ${both.join(' or ')} makes the quorums overlap.`}`,
  }
}

const askStale: QuizQuestionGenerator = (step, trace) => {
  const { recording } = trace
  const get = recording.operationRecords.find(({ returnedStep }) => returnedStep === step.index)?.operation
  const evaluation = verdictOnQuorumGet(get)
  if (get === undefined || evaluation === undefined) return undefined
  const { answers, copy } = get.result as QuorumGetResult
  const last = findPutByVersion(evaluation.newest, recording.operationsAt(step.index))
  const before = last ? `The write of ${last.value} had` : 'No write had'
  return {
    kind: 'stale',
    prompt: say`${describeStepTrigger(step, trace)} The read now returns. Is its result fresh or stale?`,
    given: 'A read is stale if it misses a write that completed before the read began.',
    choices: [
      { label: 'Fresh', isRight: evaluation.fresh },
      { label: 'Stale', isRight: !evaluation.fresh },
    ],
    reason: `${before} completed before the read began. The newest value from ${sendersOfReplies(answers).join(', ')} was ${formatReplicaValue(copy)}.`,
  }
}

export default [askStale, askOverlap]
