import type { Address } from '../../../engine/kernel/role.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersAction, WebTiersConfig } from '../../../protocols/tiers/config.ts'
import type { WebTiersFact } from '../../../protocols/tiers/facts.ts'
import { SLOW_REPLY_THRESHOLD_ms, WEB_SERVER_TIMEOUT_ms } from '../../../protocols/tiers/latencies.ts'
import type { WebTiersMessage, WebTiersNodeState, WebTiersResponse } from '../../../protocols/tiers/messages.ts'
import { LOAD_BALANCER_NODE } from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest, getWebTiersResponse, wasStaleRead } from '../../../protocols/tiers/properties.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { FinishedRun } from '../../story/labStory.ts'

export type FinishedWebTiersRun = FinishedRun<WebTiersNodeState, WebTiersConfig, WebTiersFact, WebTiersAction>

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
] as const

interface RequestEnding {
  readonly kind: (typeof WEB_REQUEST_ENDINGS)[number]
  /** Says how the request was served. Unlike its time, this does not depend on the random reply times. */
  readonly summary: string
  readonly mechanism: Sentence | undefined
}

export interface ExplainedWebRequest extends RequestEnding {
  readonly record: OperationRecord
  /** Identifies the request's value in the outcome. */
  readonly id: string
  readonly action: number
  readonly outcome: string
  /** States only that the request succeeds, without its time. Undefined for a failed request. */
  readonly success?: string
  readonly isBad: boolean
  readonly messages: readonly Message[]
}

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

const nameReplicas = (names: readonly Address[]): Sentence =>
  names.length > 3
    ? [`${names.length} replicas`]
    : say`${names.length > 1 ? 'replicas' : 'replica'} ${nodesInSentence(names)}`

/** Explains each request from the messages that carry its ID. */
export function explainWebRequests(run: FinishedWebTiersRun): ExplainedWebRequest[] {
  const byOperation = new Map<number, Message[]>()
  for (const record of run.recording.messages as readonly Message[])
    if ('op' in record.message) appendToGroup(byOperation, record.message.op, record)
  return run.recording.operationRecords.map((record) => {
    const messages = byOperation.get(record.operation.id) ?? []
    const action = run.recording.step(record.invokedStep)?.action ?? 0
    return {
      ...explainRequest(run, record, messages),
      record,
      action,
      messages,
      id: `request:${run.idOfAction(action)}`,
    }
  })
}

function explainRequest(
  run: FinishedWebTiersRun,
  { operation }: OperationRecord,
  messages: readonly Message[],
): RequestEnding & Pick<ExplainedWebRequest, 'outcome' | 'success' | 'isBad'> {
  const { do: verb, key } = getWebTiersRequest(operation)
  const response = getWebTiersResponse(operation)
  const user = `User ${operation.node}`
  const update = `${user}’s update of page ${key}`
  const after = `after ${Math.round(getRequestLatency_ms(operation) ?? 0)} ms`
  const fail = (kind: RequestEnding['kind'], summary: string, outcome: string, mechanism: Sentence | undefined) => ({
    kind,
    summary,
    outcome,
    mechanism,
    isBad: true,
  })
  if (response === undefined) {
    const outcome = `${verb === 'update' ? update : `${user}’s read of page ${key}`} gets no reply`
    return fail('unanswered', 'No reply', outcome, explainMissingReply(messages))
  }
  if (response.missing > 0 && verb === 'update')
    return fail('incomplete', 'Fails', `${update} fails ${after}`, explainFailedUpdate(messages, response))
  if (response.missing > 0) {
    const gap =
      response.version === null ? 'without its content' : `with ${formatCount(response.missing, 'part')} missing`
    const summary = `${formatCount(response.missing, 'part')} missing`
    return fail('incomplete', summary, `${user} gets page ${key} ${gap} ${after}`, explainMissingParts(messages))
  }
  if (wasStaleRead(operation)) {
    const old = ofKind(messages, 'part').find(
      ({ message }) => 'version' in message && message.version === response.version,
    )
    const mechanism =
      old && say`the update was confirmed before replica ${nodeInSentence(old.from)} had the new version`
    return fail('stale', 'Old version', `${user} reads an old version of page ${key}`, mechanism)
  }
  const ending = explainLatency(run, messages)
  const success = verb === 'update' ? `${update} is confirmed` : `${user} gets page ${key}`
  const result = { ...ending, outcome: `${success} ${after}`, success, isBad: false }
  if (!hasWaitedForDelayedMessage(run, messages)) return result
  // The usual reason for the duration would leave out the delay.
  const mechanism = ['retried', 'secondTier', 'slow'].includes(ending.kind) ? ending.mechanism : undefined
  return { ...result, summary: `${ending.summary}, late`, mechanism }
}

function explainMissingReply(messages: readonly Message[]): Sentence {
  const [reply] = ofKind(messages, 'page', 'ok')
  if (reply) return say`the reply of ${nameWebTiersNode(reply.from)} never reached the user, who does not retry`
  const accepted = ofKind(messages, 'request', 'update').find(
    ({ from, lost, endStep }) => from === LOAD_BALANCER_NODE && !lost && endStep < Infinity,
  )
  return accepted
    ? say`${nameWebTiersNode(accepted.to)} accepted the request but never answered, and the user does not retry`
    : say`the request never reached a web server, and the user does not retry`
}

/** Returns the senders of the messages of one kind that reached the web server before it replied. */
function listTimelySenders(messages: readonly Message[], kind: WebTiersMessage['kind']): Set<Address> {
  const repliedAt = ofKind(messages, 'page', 'ok')[0]?.sentStep ?? 0
  const timely = ofKind(messages, kind).filter(({ lost, endStep }) => !lost && endStep <= repliedAt)
  return new Set(timely.map(({ from }) => from))
}

function explainFailedUpdate(messages: readonly Message[], { version }: WebTiersResponse): Sentence {
  if (version === null)
    return ofKind(messages, 'written').length > 0
      ? say`the database stored the update, but the web server timed out without its reply`
      : say`the web server timed out while it waited for the database`
  const acknowledged = listTimelySenders(messages, 'ack')
  const silent = new Set(ofKind(messages, 'put').flatMap(({ to }) => (acknowledged.has(to) ? [] : to)))
  return say`the database stored the update, but the web server got no ack from ${nameReplicas([...silent])} in time`
}

function explainMissingParts(messages: readonly Message[]): Sentence {
  const answered = new Set([...listTimelySenders(messages, 'part')].map(shardOf))
  const lookups = ofKind(messages, 'find').filter(({ message }) => 'shard' in message && !answered.has(message.shard))
  if (lookups.length === 0) return say`no replica answered before the timeout`
  const isMiss = lookups.some(({ from }) => !Number.isNaN(shardOf(from)))
  return say`${isMiss ? 'the data was not in the cache' : 'no replica answered in time'}, and the read from the database timed out`
}

/** Returns NaN for a node that is not a replica. */
const shardOf = (node: Address): number => Number.parseInt(String(node), 10)

/** A request has waited for each step on the causal chain that ends with the arrival of its reply. */
function hasWaitedForDelayedMessage({ recording }: FinishedWebTiersRun, messages: readonly Message[]): boolean {
  const awaited = new Set<number>()
  const arrival = ofKind(messages, 'page', 'ok').find(({ from, lost }) => from === LOAD_BALANCER_NODE && !lost)
  for (let step = recording.step(arrival?.endStep ?? 0); step; step = recording.step(step.causedBy ?? 0))
    awaited.add(step.index)
  return messages.some(({ earlierPlans, endStep }) => earlierPlans && awaited.has(endStep))
}

/** Returns the two replicas of a shard whose first reply answered a hedged request. */
function findHedgedPart(asks: readonly Message[], messages: readonly Message[], hedge_ms: number) {
  const replies = messages
    .filter(({ lost, message }) => !lost && 'shard' in message)
    .sort((a, b) => a.endStep - b.endStep)
  return asks
    .flatMap((ask) => {
      const first = asks.find(({ to }) => shardOf(to) === shardOf(ask.to)) ?? ask
      const isFastest = replies.find(({ from }) => shardOf(from) === shardOf(ask.to))?.from === ask.to
      return isFastest && ask.sentAt_us - first.sentAt_us >= hedge_ms * 1000
        ? { asked: first.to, answered: ask.to }
        : []
    })
    .at(-1)
}

/** Explains the duration of a successful request by the reply that completed it. */
function explainLatency({ scenario }: FinishedWebTiersRun, messages: readonly Message[]): RequestEnding {
  const { fanOut, hedge_ms } = scenario.config
  const end = (kind: RequestEnding['kind'], summary: string, mechanism: Sentence) => ({ kind, summary, mechanism })
  const answer = messages.find(({ message }) => 'missing' in message && message.missing === 0) as Message
  const last = messages.find(({ endStep, lost }) => !lost && endStep === answer.sentStep) as Message
  const replica = nameReplicas([last.from])
  const isSlow =
    (last.earlierPlans?.[0]?.dueAt_us ?? last.dueAt_us ?? 0) - last.sentAt_us >= SLOW_REPLY_THRESHOLD_ms * 1000
  if (last.message.kind === 'written')
    return end(
      'updated',
      'Confirmed early',
      say`the web server waits only for the database and updates the replicas in the background`,
    )
  if (last.message.kind === 'ack')
    return end(
      isSlow ? 'slow' : 'updated',
      isSlow ? 'Confirmed slowly' : 'Confirmed',
      say`the web server waited for every replica, and the last ack came from ${replica}`,
    )
  const asks = ofKind(messages, 'ask')
  const ofShard = asks.filter(({ to }) => 'shard' in last.message && shardOf(to) === last.message.shard)
  const asked = [...new Set(ofShard.map(({ to }) => to))]
  if (last.message.kind === 'row')
    return end(
      'secondTier',
      'From database',
      say`the web server timed out on ${nameReplicas(asked)}, and then read from the database`,
    )
  const waited_ms = ((ofShard.find(({ to }) => to === last.from)?.sentAt_us ?? 0) - (asks[0]?.sentAt_us ?? 0)) / 1000
  const timeouts = Math.floor(waited_ms / WEB_SERVER_TIMEOUT_ms)
  if (timeouts > 0)
    return end(
      'retried',
      `After ${formatCount(timeouts, 'timeout')}`,
      say`the web server timed out on ${nameReplicas(asked.slice(0, asked.indexOf(last.from)))}, and then read from ${replica}`,
    )
  if (ofKind(messages, 'find').some(({ from }) => from === last.from))
    return end('cacheMiss', 'Cache miss', say`${replica} had a cache miss and had to wait for the database’s disk`)
  // A hedged request can also save time for a part that is not the last to arrive.
  const hedged = hedge_ms > 0 && findHedgedPart(isSlow ? ofShard : asks, messages, hedge_ms)
  if (hedged)
    return end(
      'hedged',
      'Hedged',
      say`${nameReplicas([hedged.asked])} had not replied after ${hedge_ms} ms, and ${nameReplicas([hedged.answered])} answered the hedged request`,
    )
  if (isSlow)
    return end(
      'slow',
      'Slow replica',
      asked.length > 1
        ? say`the hedged request brought no earlier reply, so the page waited for the slow ${replica}`
        : fanOut > 1
          ? say`the page had to wait for ${replica}, which sent the last of its ${fanOut} parts`
          : say`the page had to wait for ${replica}`,
    )
  return end(
    'fast',
    'Cache hit',
    fanOut > 1 ? say`all ${fanOut} parts came from the caches` : say`${replica} had the page in its cache`,
  )
}
