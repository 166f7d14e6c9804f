import type { Address } from '../../../engine/kernel/role.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersConfig } from '../../../protocols/tiers/config.ts'
import type { WebTiersFact } from '../../../protocols/tiers/facts.ts'
import { SLOW_REPLY_THRESHOLD_ms, WEB_SERVER_TIMEOUT_ms } from '../../../protocols/tiers/latencies.ts'
import {
  formatWebTiersMessage,
  type WebTiersMessage,
  type WebTiersNodeState,
} from '../../../protocols/tiers/messages.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion, FinishedRun } from '../../story/labStory.ts'

export type FinishedWebTiersRun = FinishedRun<WebTiersNodeState, WebTiersConfig, WebTiersFact>

type Message = MessageRecord & { readonly message: WebTiersMessage }

/** The ways in which a request can end, from the least to the most remarkable. */
export const WEB_REQUEST_ENDINGS = [
  'fast',
  'cacheMiss',
  'updated',
  'slow',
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

export function explainWebTiersMessageLoss({ lost, from, to, message }: MessageRecord): Sentence {
  if (lost === 'receiverDown') return say`${nameWebTiersNode(to)} was down`
  if (lost === 'partition') return say`a partition separated ${nameWebTiersNode(from)} from ${nameWebTiersNode(to)}`
  return say`the message ${messageInSentence(formatWebTiersMessage(message as WebTiersMessage))} to ${nameWebTiersNode(to)} was lost`
}

const messagesOf = ({ recording }: FinishedWebTiersRun, { operation }: OperationRecord) =>
  recording.messages.filter(({ message }) => Object(message).op === operation.id) as Message[]

/** Returns a sentence if hedging is on, but the request was answered before the hedge timer fired. */
export function explainUnusedHedging(run: FinishedWebTiersRun, request: OperationRecord): Sentence | undefined {
  const { hedge_ms } = run.scenario.config
  const [ask, ...later] = ofKind(messagesOf(run, request), 'ask', 'page')
  const [page] = ofKind(later, 'page')
  return ask && page && page.sentAt_us - ask.sentAt_us < hedge_ms * 1000
    ? say` No hedged request was sent for it, because every reply came within ${hedge_ms} ms.`
    : undefined
}

/** Returns a sentence if the database stored an update although the user was told that the update had failed. */
export function explainStoredFailedUpdate(run: FinishedWebTiersRun, request: OperationRecord): Sentence | undefined {
  const messages = messagesOf(run, request)
  if (!getWebTiersResponse(request.operation)?.missing || ofKind(messages, 'written').length === 0) return undefined
  return say` The database stored the update anyway${ofKind(messages, 'put').length === 0 ? ', but it was never sent to the caches' : ''}.`
}

/** Explains one request in one sentence, from the messages that carry its ID. */
export function explainWebRequest(run: FinishedWebTiersRun, request: OperationRecord): Conclusion {
  const { operation } = request
  const messages = messagesOf(run, request)
  const { do: verb, key } = getWebTiersRequest(operation)
  const response = getWebTiersResponse(operation)
  const user = `User ${operation.node}`
  const time = `${Math.round(getRequestLatency_ms(operation) ?? 0)} ms`
  const fail = (kind: string, outcome: string, cause: Sentence) => ({
    kind,
    says: say`${wrongValueInSentence(outcome)}, because ${cause}.`,
  })
  if (response === undefined) {
    const lost = ofKind(messages, 'request', 'update', 'page', 'ok').findLast(({ lost }) => lost)
    const web = ofKind(messages, 'request', 'update')[1]?.to
    const hasCrashed = run.recording.steps.some(({ kind, node }) => kind === 'crash' && node === web)
    const cause = lost
      ? explainWebTiersMessageLoss(lost)
      : hasCrashed && say`web server ${nodeInSentence(web as string)} crashed while it handled the request`
    return fail(
      'unanswered',
      `${user} gets no reply for page ${key}`,
      cause ? say`${cause}, and the request is never retried` : say`the run ends first`,
    )
  }
  if (response.missing > 0) {
    const lost = messages.findLast(({ lost }) => lost)
    const cause = lost ? explainWebTiersMessageLoss(lost) : say`a reply did not arrive before the timeout`
    if (verb === 'update')
      return fail(
        'incomplete',
        `${user}’s update of page ${key} fails after ${time}`,
        say`${cause}, and the web server must wait for ${response.version === null ? 'the database' : 'every replica'}`,
      )
    const isMiss = ofKind(messages, 'find').some(({ from }) => run.end.state(from)?.role === 'copy')
    const gap =
      response.version === null ? 'without its content' : `with ${formatCount(response.missing, 'part')} missing`
    return fail(
      'incomplete',
      `${user} gets page ${key} ${gap} after ${time}`,
      say`${isMiss ? 'the data was not in the cache' : 'no replica replied in time'} and ${cause}`,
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
    const cause = put?.lost ? say`: ${explainWebTiersMessageLoss(put)}` : ''
    return fail(
      'stale',
      `${user} reads an old version of page ${key}`,
      say`the update was confirmed although replica ${nodeInSentence(replica ?? '')} lacked the new version${cause}`,
    )
  }
  const [kind, cause] = explainLatency(run, messages)
  const outcome = verb === 'update' ? `${user}’s update of page ${key} is confirmed` : `${user} gets page ${key}`
  return { kind, says: say`${changedValueInSentence(`${outcome} after ${time}`)}, because ${cause}.` }
}

/** Explains the duration of a successful request by the reply that completed it. */
function explainLatency({ scenario }: FinishedWebTiersRun, messages: readonly Message[]): [string, Sentence] {
  const { fanOut, hedge_ms } = scenario.config
  const answer = messages.find(({ message }) => 'missing' in message && message.missing === 0) as Message
  const last = messages.find(({ endStep }) => endStep === answer.sentStep) as Message
  const replica = nodeInSentence(last.from)
  const isSlow = (last.dueAt_us ?? 0) - last.sentAt_us >= SLOW_REPLY_THRESHOLD_ms * 1000
  const delayed = messages.find(
    (record) =>
      record.earlierPlans &&
      (record === last ||
        ofKind([record], 'request', 'update', 'page', 'ok', 'write', 'written').length > 0 ||
        (record.to === last.from && record.endStep <= last.sentStep)),
  )
  if (delayed)
    return [
      'slow',
      say`it had to wait for the delayed message ${messageInSentence(formatWebTiersMessage(delayed.message))} from ${nodeInSentence(delayed.from)}`,
    ]
  if (last.message.kind === 'written')
    return ['updated', say`the web server waits only for the database and updates the replicas in the background`]
  if (last.message.kind === 'ack')
    return ['updated', say`the web server waits for every replica, and ${replica} was the slowest`]
  const shard = 'shard' in last.message ? last.message.shard : 0
  const ofShard = ofKind(messages, 'ask').filter(({ to }) => Number.parseInt(String(to), 10) === shard)
  const first = ofShard[0] as Message
  const describeProblem = ({ to: asked }: Message) => {
    const lost = messages.find(({ lost, to, from }) => lost && (to === asked || from === asked))
    // The loss of a reply that would have come after the page anyway is not the cause.
    return lost && (lost.dueAt_us ?? 0) <= answer.sentAt_us
      ? explainWebTiersMessageLoss(lost)
      : say`replica ${nodeInSentence(asked)} was slow`
  }
  const problem = describeProblem(first)
  if (last.message.kind === 'row') {
    const second = ofShard.find(({ to }) => to !== first.to)
    return [
      'secondTier',
      say`no replica of shard ${shard} replied in time (${problem}${second ? say`, and ${describeProblem(second)}` : ''}), so the web server read from the database`,
    ]
  }
  if (last.from !== first.to) {
    const waited_us = (ofShard.find(({ to }) => to === last.from) as Message).sentAt_us - first.sentAt_us
    return waited_us < WEB_SERVER_TIMEOUT_ms * 1000
      ? ['hedged', say`${problem}, and ${replica} answered the hedged request that was sent after ${hedge_ms} ms`]
      : ['retried', say`${problem}, so the web server timed out and then asked ${replica}`]
  }
  if (ofKind(messages, 'find').some(({ from }) => from === last.from))
    return [
      'cacheMiss',
      say`replica ${replica} had a cache miss and had to wait for the database’s disk${ofShard.length > 1 ? ', and no other reply came first' : ''}`,
    ]
  const hedge = ofShard.find(({ lost }) => lost)
  const consequence = hedge
    ? say` and the hedged request failed: ${explainWebTiersMessageLoss(hedge)}`
    : fanOut > 1
      ? `, and the page must wait for the last of its ${fanOut} parts`
      : ''
  if (isSlow) return ['slow', say`replica ${replica} was slow${consequence}`]
  // A page can be complete before the reply to a first request only because a hedged request has replaced it.
  const firstAsked = ofKind(messages, 'ask').flatMap(({ to, sentStep }) => (sentStep === first.sentStep ? to : []))
  const overtaken = ofKind(messages, 'part').findLast(
    ({ from, lost, endStep }) => !lost && firstAsked.includes(from) && endStep > answer.sentStep,
  )
  if (overtaken && hedge_ms > 0)
    return [
      'hedged',
      say`a hedged request after ${hedge_ms} ms replaced the late reply of replica ${nodeInSentence(overtaken.from)}`,
    ]
  return [
    'fast',
    fanOut > 1
      ? say`even the last of its ${fanOut} parts came quickly from a cache`
      : say`replica ${replica} had the page in its cache`,
  ]
}
