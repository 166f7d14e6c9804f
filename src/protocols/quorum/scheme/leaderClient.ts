import {
  callSegment,
  changeSegment,
  errorSegment,
  type HandlerContext,
  nodeSegment,
  type Role,
  say,
} from '../../../engine/kernel/role.ts'
import { findClientOperation, recordOperationReturn } from '../client/operations.ts'
import type {
  QuorumClientState,
  QuorumCommand,
  QuorumGetResult,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeName,
  QuorumPutResult,
  QuorumPutState,
  QuorumRequest,
  QuorumTimer,
} from '../messages.ts'
import { formatQuorumMessage, formatReplicaValue } from '../messages.ts'
import { quorumLeaderMilestones, quorumMilestones } from '../milestones.ts'
import { mentionClientAtStart, mentionReplicas } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, listSiblingValues, type ReplicaValue } from '../versions.ts'
import type { LeaderSchemeRequest } from './messages.ts'
import { getTermLeader } from './terms.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>
type Reply = Extract<QuorumMessage, { kind: 'reply' }>

const formatCall = (op: QuorumPutState | QuorumGetState) =>
  callSegment(op.do === 'put' ? `put(${op.key}, ${op.value})` : `get(${op.key})`)

const termOf = (client: QuorumClientState, key: string): number => client.terms[key] ?? 1

/** `client.put(k, v)` and `client.get(k)` in the leader scheme. */
export function startLeaderOperation(
  client: QuorumClientState,
  command: Extract<QuorumCommand, { do: 'put' | 'get' }>,
  quorum: QuorumSettings,
  ctx: ClientContext,
): void {
  const { key } = command
  const replicas = [...quorum.replicasOf(key)]
  const op = command.do === 'put' ? newPut(client, command, replicas, quorum, ctx) : newGet(key, replicas, ctx)
  op.timer = ctx.setTimer({ operation: op.id }, quorum.timeout_us, 'foreground')
  const leader = sendToLeader(client, op, quorum, ctx)
  client.operations.push(op)
  ctx.announce?.({
    line: 'ask.send',
    value: `${leader}, term ${termOf(client, key)}`,
    says: say`${mentionClientAtStart(ctx.self)} calls ${formatCall(op)}`,
    sends: say`sends the request to the leader ${nodeSegment(leader)}`,
    milestone: op.do === 'put' ? quorumMilestones.putSent(op.value) : quorumMilestones.getSent(ctx.self),
  })
}

function newPut(
  client: QuorumClientState,
  { key, value, now_us }: Extract<QuorumCommand, { do: 'put' }>,
  replicas: QuorumNodeName[],
  { ackAfter }: QuorumSettings,
  ctx: ClientContext,
): QuorumPutState {
  client.puts++
  const version = { timestamp_us: now_us + client.skew_us, writer: ctx.self as QuorumNodeName, seq: client.puts }
  const need = ackAfter + 1
  const asked: QuorumRequest = { do: 'put', key, value, version: { ...version }, replicas: [...replicas], need }
  const id = ctx.begin(asked)
  const initialFields = {
    status: 'pending' as const,
    acks: [],
    refused: [],
    standIns: [],
    timer: 0,
    standInTimer: null,
  }
  return { do: 'put', id, key, value, version, replicas, need, ...initialFields }
}

function newGet(key: string, replicas: QuorumNodeName[], ctx: ClientContext): QuorumGetState {
  const asked: QuorumRequest = { do: 'get', key, replicas: [...replicas], need: 1 }
  const id = ctx.begin(asked)
  const initialFields = { status: 'pending' as const, asked: [], answers: [], repair: null, standIns: [] }
  return { do: 'get', id, key, replicas, need: 1, ...initialFields, timer: 0, standInTimer: null }
}

/** Sends an operation to the replica that the client believes to be the leader, and returns that replica. */
function sendToLeader(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  quorum: QuorumSettings,
  ctx: ClientContext,
): QuorumNodeName {
  const { id: operation, key } = op
  const term = termOf(client, key)
  const leader = getTermLeader(key, term, quorum)
  const put = op.do === 'put' ? { value: op.value, version: { ...op.version } } : undefined
  const request: LeaderSchemeRequest = { operation, key, term, ...(put === undefined ? {} : { put }) }
  ctx.send(leader, { kind: 'request', ...request })
  op.term = term
  if (op.do === 'get') op.asked.push(leader)
  return leader
}

/** Returns the client's message and timeout handlers for the leader scheme. */
export function createLeaderClientHandlers(
  quorum: QuorumSettings,
): Pick<Role<QuorumClientState, QuorumMessage, QuorumTimer, QuorumCommand>, 'onMessage' | 'onTimer'> {
  return {
    onMessage(client, message, from, ctx) {
      const op = message.operation === undefined ? undefined : findClientOperation(client, message.operation)
      if (message.kind === 'deposed') client.terms[message.key] = Math.max(termOf(client, message.key), message.term)
      if (op?.status !== 'pending') {
        ctx.explain?.({
          line: 'ask.return',
          says: say`${mentionClientAtStart(ctx.self)} ignores the message ${callSegment(formatQuorumMessage(message))} from ${nodeSegment(from)}, because the operation has already ended`,
        })
      } else if (message.kind === 'reply') handleReply(client, op, message, from as QuorumNodeName, ctx)
      else if (message.kind === 'refused') handleRefusal(client, op, from as QuorumNodeName, ctx)
      else if (message.kind === 'deposed') resendToNewLeader(client, op, from as QuorumNodeName, quorum, ctx)
    },

    onTimer(client, { operation }, ctx) {
      const op = operation === undefined ? undefined : findClientOperation(client, operation)
      if (op?.status === 'pending') handleTimeout(client, op, quorum, ctx)
    },
  }
}

function handleReply(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  { copy, acks }: Reply,
  from: QuorumNodeName,
  ctx: ClientContext,
): void {
  if (op.do === 'put') op.acks = [...acks]
  else op.answers.push({ from, copy: copy && cloneReplicaValue(copy) })
  finish(client, op, 'ok', copy, ctx)
  const outcome = op.do === 'put' ? 'returns ok' : `returns ${formatReplicaValue(copy)}`
  const where = op.do === 'put' ? say`. The write is confirmed on ${mentionReplicas(acks)}` : []
  ctx.announce?.({
    line: 'ask.return',
    value: op.do === 'put' ? 'ok' : formatReplicaValue(copy),
    says: say`${mentionClientAtStart(ctx.self)} receives the reply of the leader ${nodeSegment(from)}, so ${formatCall(op)} ${changeSegment(outcome)}${where}`,
    milestone:
      op.do === 'put'
        ? quorumMilestones.putOkViaLeader(op.value, acks.length)
        : quorumLeaderMilestones.getOk(...listSiblingValues(copy)),
  })
}

function handleRefusal(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  from: QuorumNodeName,
  ctx: ClientContext,
): void {
  finish(client, op, 'failed', null, ctx)
  ctx.announce?.({
    line: 'ask.return',
    value: 'refused',
    says: say`${mentionClientAtStart(ctx.self)} learns that the leader ${nodeSegment(from)} refused the write, so ${formatCall(op)} ${errorSegment('fails')}`,
    milestone: op.do === 'put' ? quorumMilestones.putFailed(op.value) : quorumMilestones.getFailed(op.key),
  })
}

function resendToNewLeader(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: ClientContext,
): void {
  const leader = sendToLeader(client, op, quorum, ctx)
  ctx.explain?.({
    line: 'ask.deposed',
    value: `term ${termOf(client, op.key)}`,
    says: say`${mentionClientAtStart(ctx.self)} learns from ${nodeSegment(from)} that ${changeSegment(`${leader} is the leader`)} of term ${termOf(client, op.key)}`,
    sends: say`resends ${formatCall(op)} to ${nodeSegment(leader)}`,
  })
}

/**
 * The leader did not respond, so the client moves to the next term, whose leader takes over when it is contacted. A get
 * is retried. A put is not, because it may already have been applied.
 */
function handleTimeout(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  quorum: QuorumSettings,
  ctx: ClientContext,
): void {
  const asked = op.term ?? 1
  // Another operation may already have moved the client to a later term.
  const term = Math.max(termOf(client, op.key), asked + 1)
  client.terms[op.key] = term
  const oldLeader = getTermLeader(op.key, asked, quorum)
  const next = getTermLeader(op.key, term, quorum)
  if (op.do === 'get' && op.asked.length < op.replicas.length) {
    op.timer = ctx.setTimer({ operation: op.id }, quorum.timeout_us, 'foreground')
    sendToLeader(client, op, quorum, ctx)
    ctx.announce?.({
      line: 'ask.timeout',
      value: `term ${term}`,
      says: say`${mentionClientAtStart(ctx.self)} times out waiting for the leader ${nodeSegment(oldLeader)}`,
      sends: say`asks replica ${nodeSegment(next)} to become the leader of ${changeSegment(`term ${term}`)} and to handle ${formatCall(op)}`,
      milestone: quorumMilestones.requestFailover(next),
    })
    return
  }
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'ask.timeout',
    value: `term ${term}`,
    says: say`${mentionClientAtStart(ctx.self)} times out waiting for the leader ${nodeSegment(oldLeader)}, so ${formatCall(op)} ${errorSegment('is unavailable')}. Its next request will go to ${nodeSegment(next)}`,
    milestone: op.do === 'put' ? quorumMilestones.putUnavailable(op.value) : quorumMilestones.getUnavailable(op.key),
  })
}

function finish(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  status: QuorumPutResult['status'],
  copy: ReplicaValue | null,
  ctx: ClientContext,
): void {
  op.status = status
  recordOperationReturn(client, op.id)
  ctx.cancelTimer(op.timer)
  if (op.do === 'put') {
    const result: QuorumPutResult = {
      status,
      acks: [...op.acks],
      ...(copy === null ? {} : { version: cloneReplicaValue(copy).version }),
    }
    ctx.reply(op.id, result)
    return
  }
  const answers = op.answers.map((reply) => ({ from: reply.from, copy: reply.copy && cloneReplicaValue(reply.copy) }))
  const result: QuorumGetResult = { status, answers, copy: copy && cloneReplicaValue(copy) }
  ctx.reply(op.id, result)
}
