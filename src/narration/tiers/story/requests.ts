import type { Address } from '../../../engine/kernel/role.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersAction, WebTiersConfig } from '../../../protocols/tiers/config.ts'
import type { WebTiersFact } from '../../../protocols/tiers/facts.ts'
import { SLOW_REPLY_THRESHOLD_ms, WEB_SERVER_TIMEOUT_ms } from '../../../protocols/tiers/latencies.ts'
import {
  formatWebTiersMessage,
  type WebTiersMessage,
  type WebTiersNodeState,
} from '../../../protocols/tiers/messages.ts'
import { LOAD_BALANCER_NODE } from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import {
  changedValueInSentence,
  joinSentences,
  messageInSentence,
  nodeInSentence,
  say,
  wrongValueInSentence,
} from '../../sentence.ts'
import type { Conclusion, FinishedRun } from '../../story/labStory.ts'

export type FinishedWebTiersRun = FinishedRun<WebTiersNodeState, WebTiersConfig, WebTiersFact, WebTiersAction>

type Message = MessageRecord & { readonly message: WebTiersMessage }

export interface ExplainedWebRequest extends Pick<Conclusion, 'kind' | 'says'> {
  /** The sentence without its cause. */
  readonly outcome: string
  /** The lost, delayed and slow messages that the sentence names. */
  readonly faults: readonly MessageRecord[]
}

/** The ways in which a request can end, from the least to the most remarkable. */
export const WEB_REQUEST_ENDINGS = [
  'fast',
  'cacheMiss',
  'updated',
  'slow',
  'delayed',
  'hedged',
  'retried',
  'secondTier',
  'stale',
  'incomplete',
  'unanswered',
]

const ofKind = (messages: readonly Message[], ...kinds: WebTiersMessage['kind'][]) =>
  messages.filter(({ message }) => kinds.includes(message.kind))

const NODE_NOUNS: Readonly<Record<string, string>> = { u: 'user', w: 'web server', j: 'node' }
const UNIQUE_NODES: Readonly<Record<string, string>> = {
  db: 'the database',
  index: 'the index',
  lb: 'the load balancer',
}

export const nameWebTiersNode = (node: Address): Sentence =>
  say`${UNIQUE_NODES[node] ?? say`${NODE_NOUNS[String(node).charAt(0)] ?? 'replica'} ${nodeInSentence(node)}`}`

export function explainWebTiersMessageFault({ lost, earlierPlans, from, to, message }: MessageRecord): Sentence {
  if (lost === 'receiverDown') return say`${nameWebTiersNode(to)} was down`
  if (lost === 'partition') return say`a partition separated ${nameWebTiersNode(from)} from ${nameWebTiersNode(to)}`
  if (!lost && !earlierPlans) return say`${nameWebTiersNode(from)} was slow`
  return say`the message ${messageInSentence(formatWebTiersMessage(message as WebTiersMessage))} to ${nameWebTiersNode(to)} was ${lost ? 'lost' : 'delayed'}`
}

const messagesOf = ({ recording }: FinishedWebTiersRun, { operation }: OperationRecord) =>
  recording.messages.filter(({ message }) => fieldsOf<WebTiersMessage>(message).op === operation.id) as Message[]

/** Returns a sentence if hedging is on, but the request was answered before the hedge timer fired. */
export function explainUnusedHedging(run: FinishedWebTiersRun, request: OperationRecord): Sentence | undefined {
  const { hedge_ms } = run.scenario.config
  const [ask, ...later] = ofKind(messagesOf(run, request), 'ask', 'page')
  const [page] = ofKind(later, 'page')
  return ask && page && page.sentAt_us - ask.sentAt_us < hedge_ms * 1000
    ? say`No hedged request was sent for it, because every reply came within ${hedge_ms} ms.`
    : undefined
}

/** Returns a sentence if the database stored an update although the user was told that the update had failed. */
export function explainStoredFailedUpdate(run: FinishedWebTiersRun, request: OperationRecord): Sentence | undefined {
  const messages = messagesOf(run, request)
  if (!getWebTiersResponse(request.operation)?.missing || ofKind(messages, 'written').length === 0) return undefined
  return say`The database stored the update anyway${ofKind(messages, 'put').length === 0 ? ', but it was never sent to the caches' : ''}.`
}

/**
 * Explains one request in one sentence, from the messages that carry its ID.
 *
 * @param isCause whether an experiment has shown that the fault of a message changes this request.
 */
export function explainWebRequest(
  run: FinishedWebTiersRun,
  request: OperationRecord,
  isCause: (message: MessageRecord) => boolean = () => false,
): ExplainedWebRequest {
  const { operation } = request
  const messages = messagesOf(run, request)
  const { do: verb, key } = getWebTiersRequest(operation)
  const response = getWebTiersResponse(operation)
  const user = `User ${operation.node}`
  const time = `${Math.round(getRequestLatency_ms(operation) ?? 0)} ms`
  const faults: MessageRecord[] = []
  const blame = (message: MessageRecord): Sentence => {
    faults.push(message)
    return explainWebTiersMessageFault(message)
  }
  const findFault = (candidates: readonly Message[]) =>
    candidates.findLast(isCause) ?? candidates.findLast(({ lost }) => lost)
  const fail = (kind: string, outcome: string, cause: Sentence) => ({
    kind,
    outcome,
    faults,
    says: say`${wrongValueInSentence(outcome)}, because ${cause}.`,
  })
  if (response === undefined) {
    const lost = findFault(ofKind(messages, 'request', 'update', 'page', 'ok').filter(({ lost }) => lost))
    const forwarded = ofKind(messages, 'request', 'update').find(({ from }) => from === LOAD_BALANCER_NODE)
    const crash = run.recording.steps.find(({ kind, node }) => kind === 'crash' && node === forwarded?.to)
    // The request is lost with the web server's memory, as if the server had been down when it arrived.
    if (!lost && forwarded && crash) faults.push({ ...forwarded, lost: 'receiverDown', endStep: Infinity })
    const cause = lost
      ? blame(lost)
      : crash && say`${nameWebTiersNode(crash.node as string)} crashed while it handled the request`
    return fail(
      'unanswered',
      `${user} gets no reply for page ${key}`,
      cause ? say`${cause}, and the request is never retried` : say`the run ends first`,
    )
  }
  if (response.missing > 0) {
    const fault =
      findFault(verb === 'update' ? messages : ofKind(messages, 'find', 'read', 'row')) ?? findFault(messages)
    const cause = fault ? blame(fault) : say`a reply did not arrive before the timeout`
    if (verb === 'update')
      return fail(
        'incomplete',
        `${user}’s update of page ${key} fails after ${time}`,
        say`${cause}, and the web server must wait for ${response.version === null ? 'the database' : 'every replica'}`,
      )
    const isMiss = ofKind(messages, 'find').some(({ from }) => run.end.state(from)?.role === 'copy')
    const down = ofKind(messages, 'ask').filter((ask) => !isMiss && ask.lost === 'receiverDown' && isCause(ask))
    const silence = down.length > 0 ? say`${joinSentences(down.map(blame))},` : 'no replica replied in time'
    const gap =
      response.version === null ? 'without its content' : `with ${formatCount(response.missing, 'part')} missing`
    return fail(
      'incomplete',
      `${user} gets page ${key} ${gap} after ${time}`,
      say`${isMiss ? 'the data was not in the cache' : silence} and ${cause}`,
    )
  }
  if (wasStaleRead(operation)) {
    const replica = ofKind(messages, 'part').find(
      ({ message }) => 'version' in message && message.version === response.version,
    )?.from
    const put = ofKind(run.recording.messages as Message[], 'put').findLast(
      ({ to, message, sentAt_us }) =>
        to === replica && 'key' in message && message.key === key && sentAt_us <= operation.invoked_us,
    )
    const cause = put?.lost || put?.earlierPlans ? say`: ${blame(put)}` : ''
    return fail(
      'stale',
      `${user} reads an old version of page ${key}`,
      say`the update was confirmed although replica ${nodeInSentence(replica ?? '')} lacked the new version${cause}`,
    )
  }
  const [kind, cause] = explainLatency(run, messages, blame)
  const outcome = `${verb === 'update' ? `${user}’s update of page ${key} is confirmed` : `${user} gets page ${key}`} after ${time}`
  return { kind, outcome, faults, says: say`${changedValueInSentence(outcome)}, because ${cause}.` }
}

/** Explains the duration of a successful request by the reply that completed it. */
function explainLatency(
  { scenario, recording }: FinishedWebTiersRun,
  messages: readonly Message[],
  blame: (message: MessageRecord) => Sentence,
): [string, Sentence] {
  const { fanOut, hedge_ms } = scenario.config
  const answer = messages.find(({ message }) => 'missing' in message && message.missing === 0) as Message
  const findTrigger = ({ sentStep }: Message) => messages.find(({ endStep, lost }) => !lost && endStep === sentStep)
  const last = findTrigger(answer) as Message
  const replica = nodeInSentence(last.from)
  const isSlow = (last.dueAt_us ?? 0) - last.sentAt_us >= SLOW_REPLY_THRESHOLD_ms * 1000
  // The page has waited for each step on the causal chain that ends with its arrival.
  const awaited = new Set<unknown>()
  const arrival = ofKind(messages, 'page', 'ok').find(({ from, lost }) => from === LOAD_BALANCER_NODE && !lost)
  for (let step = recording.step(arrival?.endStep ?? 0); step; step = recording.step(step.causedBy ?? 0))
    awaited.add(step.index)
  const delayed = messages.find(({ earlierPlans, endStep }) => earlierPlans && awaited.has(endStep))
  if (delayed) return ['delayed', blame(delayed)]
  if (last.message.kind === 'written')
    return ['updated', say`the web server waits only for the database and updates the replicas in the background`]
  if (last.message.kind === 'ack')
    return [
      'updated',
      say`the web server waits for every replica, and ${isSlow ? blame(last) : say`${replica} was the slowest`}`,
    ]
  const shard = 'shard' in last.message ? last.message.shard : 0
  const ofShard = ofKind(messages, 'ask').filter(({ to }) => Number.parseInt(String(to), 10) === shard)
  const first = ofShard[0] as Message
  const isMiss = (asked: Address) => ofKind(messages, 'find').some(({ from }) => from === asked)
  const describeProblem = ({ to: asked }: Message): Sentence => {
    const own = messages.filter(({ to, from, message }) =>
      [to, from, fieldsOf<WebTiersMessage>(message).asker].includes(asked),
    )
    // The fault of a reply that would have come after the page anyway is not the cause.
    const fault = own.find(
      ({ lost, earlierPlans, dueAt_us }) =>
        (lost || earlierPlans) && (earlierPlans?.[0]?.dueAt_us ?? dueAt_us ?? 0) <= answer.sentAt_us,
    )
    if (fault) return blame(fault)
    const [reply] = ofKind(own, 'part')
    if (isMiss(asked) || !reply)
      return say`${nameWebTiersNode(asked)} ${isMiss(asked) ? 'had a cache miss' : 'did not reply'}`
    const { lost: _lost, earlierPlans: _plans, ...slowReply } = reply
    return blame(slowReply as MessageRecord)
  }
  const describeProblems = (asks: readonly Message[]) =>
    joinSentences([...indexItemsBy(asks.map(describeProblem), sentenceToText).values()])
  if (last.message.kind === 'row')
    return ['secondTier', say`${describeProblems(ofShard)}, so the web server timed out and read from the database`]
  if (last.from !== first.to) {
    const answered = ofShard.findIndex(({ to }) => to === last.from)
    const problem = describeProblems(ofShard.slice(0, answered))
    return (ofShard[answered] as Message).sentAt_us - first.sentAt_us < WEB_SERVER_TIMEOUT_ms * 1000
      ? ['hedged', say`${problem}, and ${replica} answered the hedged request that was sent after ${hedge_ms} ms`]
      : [
          'retried',
          say`${problem}, so the web server timed out and then asked ${replica}${isMiss(last.from) ? ', which had a cache miss' : isSlow ? ', which was slow' : ''}`,
        ]
  }
  if (isMiss(last.from))
    return [
      'cacheMiss',
      say`replica ${replica} had a cache miss and had to wait for the database’s disk${ofShard.length > 1 ? ', and no other reply came first' : ''}`,
    ]
  const hedge = ofShard.find(({ lost }) => lost)
  if (isSlow)
    return [
      'slow',
      say`${blame(last)}${hedge ? say` and the hedged request failed: ${blame(hedge)}` : fanOut > 1 ? `, and the page must wait for the last of its ${fanOut} parts` : ''}`,
    ]
  // A page can be complete without the reply to a first request only because a hedged request has replaced it.
  const overtaken = ofKind(messages, 'ask').findLast(
    ({ to, sentStep }) =>
      sentStep === first.sentStep &&
      !ofKind(messages, 'part').some(({ from, lost, endStep }) => from === to && !lost && endStep <= answer.sentStep),
  )
  if (overtaken)
    return ['hedged', say`${describeProblem(overtaken)}, and a hedged request after ${hedge_ms} ms replaced its reply`]
  return [
    'fast',
    fanOut > 1
      ? say`even the last of its ${fanOut} parts came quickly from a cache`
      : say`replica ${replica} had the page in its cache`,
  ]
}
