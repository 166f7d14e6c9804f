import {
  changedValueInSentence,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../../engine/kernel/role.ts'
import { findClientOperation, markOperationAsReturned } from '../client/operations.ts'
import {
  formatQuorumMessage,
  formatReplicaValue,
  type QuorumClientState,
  type QuorumCommand,
  type QuorumContext,
  type QuorumGetResult,
  type QuorumGetState,
  type QuorumMessage,
  type QuorumNodeName,
  type QuorumPutResult,
  type QuorumPutState,
  type QuorumRequest,
  type QuorumRole,
} from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import { clientAtSentenceStart, replicasInSentence } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, listSiblingValues, type ReplicaValue } from '../versions.ts'
import type { ClientRequestToLeader } from './messages.ts'
import { getLeaderOfTerm } from './terms.ts'

type Reply = Extract<QuorumMessage, { kind: 'reply' }>

const formatCall = (op: QuorumPutState | QuorumGetState) =>
  messageInSentence(op.do === 'put' ? `put(${op.key}, ${op.value})` : `get(${op.key})`)

const termOf = (client: QuorumClientState, key: string): number => client.terms[key] ?? 1

/** `client.put(k, v)` and `client.get(k)` in the leader scheme. */
export function startOperationViaLeader(
  client: QuorumClientState,
  command: Extract<QuorumCommand, { do: 'put' | 'get' }>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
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
    says: say`${clientAtSentenceStart(ctx.self)} calls ${formatCall(op)}`,
    sends: say`sends the request to the leader ${nodeInSentence(leader)}`,
    milestone: op.do === 'put' ? quorumMilestones.putSent(op.value) : quorumMilestones.getSent(ctx.self),
  })
}

function newPut(
  client: QuorumClientState,
  { key, value, now_us }: Extract<QuorumCommand, { do: 'put' }>,
  replicas: QuorumNodeName[],
  { ackAfter }: QuorumSettings,
  ctx: QuorumContext,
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

function newGet(key: string, replicas: QuorumNodeName[], ctx: QuorumContext): QuorumGetState {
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
  ctx: QuorumContext,
): QuorumNodeName {
  const { id: operation, key } = op
  const term = termOf(client, key)
  const leader = getLeaderOfTerm(key, term, quorum)
  const put = op.do === 'put' ? { value: op.value, version: { ...op.version } } : undefined
  const request: ClientRequestToLeader = { operation, key, term, ...(put === undefined ? {} : { put }) }
  ctx.send(leader, { kind: 'request', ...request })
  op.term = term
  if (op.do === 'get') op.asked.push(leader)
  return leader
}

/** Returns the client's message and timeout handlers for the leader scheme. */
export function createLeaderBasedClientHandlers(
  quorum: QuorumSettings,
): Pick<QuorumRole<QuorumClientState>, 'onMessage' | 'onTimer'> {
  return {
    onMessage(client, message, from, ctx) {
      const op = message.operation === undefined ? undefined : findClientOperation(client, message.operation)
      if (message.kind === 'deposed') client.terms[message.key] = Math.max(termOf(client, message.key), message.term)
      if (op?.status !== 'pending') {
        ctx.explain?.({
          line: 'ask.return',
          says: say`${clientAtSentenceStart(ctx.self)} ignores the message ${messageInSentence(formatQuorumMessage(message))} from ${nodeInSentence(from)}, because the operation has already ended`,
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
  ctx: QuorumContext,
): void {
  if (op.do === 'put') op.acks = [...acks]
  else op.answers.push({ from, copy: copy && cloneReplicaValue(copy) })
  finish(client, op, 'ok', copy, ctx)
  const outcome = op.do === 'put' ? 'returns ok' : `returns ${formatReplicaValue(copy)}`
  const where = op.do === 'put' ? say`. The write is confirmed on ${replicasInSentence(acks)}` : []
  ctx.announce?.({
    line: 'ask.return',
    value: op.do === 'put' ? 'ok' : formatReplicaValue(copy),
    says: say`${clientAtSentenceStart(ctx.self)} receives the reply of the leader ${nodeInSentence(from)}, so ${formatCall(op)} ${changedValueInSentence(outcome)}${where}`,
    milestone:
      op.do === 'put'
        ? quorumMilestones.putOkViaLeader(op.value, acks.length)
        : quorumMilestones.getOk(...listSiblingValues(copy)),
  })
}

function handleRefusal(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  finish(client, op, 'failed', null, ctx)
  ctx.announce?.({
    line: 'ask.return',
    value: 'refused',
    says: say`${clientAtSentenceStart(ctx.self)} learns that the leader ${nodeInSentence(from)} refused the write, so ${formatCall(op)} ${errorInSentence('fails')}`,
    milestone: op.do === 'put' ? quorumMilestones.putFailed(op.value) : quorumMilestones.getFailed(op.key),
  })
}

function resendToNewLeader(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const leader = sendToLeader(client, op, quorum, ctx)
  ctx.explain?.({
    line: 'ask.deposed',
    value: `term ${termOf(client, op.key)}`,
    says: say`${clientAtSentenceStart(ctx.self)} learns from ${nodeInSentence(from)} that ${changedValueInSentence(`${leader} is the leader`)} of term ${termOf(client, op.key)}`,
    sends: say`resends ${formatCall(op)} to ${nodeInSentence(leader)}`,
  })
}

/**
 * Handles a timeout of the leader. The client moves to the next term, whose leader will take over when it receives a
 * request. A get is retried with the new leader. A put is not retried, because the old leader may already have applied
 * it.
 */
function handleTimeout(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const asked = op.term ?? 1
  // Another operation may already have moved the client to a later term.
  const term = Math.max(termOf(client, op.key), asked + 1)
  client.terms[op.key] = term
  const oldLeader = getLeaderOfTerm(op.key, asked, quorum)
  const next = getLeaderOfTerm(op.key, term, quorum)
  if (op.do === 'get' && op.asked.length < op.replicas.length) {
    op.timer = ctx.setTimer({ operation: op.id }, quorum.timeout_us, 'foreground')
    sendToLeader(client, op, quorum, ctx)
    ctx.announce?.({
      line: 'ask.timeout',
      value: `term ${term}`,
      says: say`${clientAtSentenceStart(ctx.self)} times out waiting for the leader ${nodeInSentence(oldLeader)}`,
      sends: say`asks replica ${nodeInSentence(next)} to become the leader of ${changedValueInSentence(`term ${term}`)} and to handle ${formatCall(op)}`,
      milestone: quorumMilestones.requestFailover(next),
    })
    return
  }
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'ask.timeout',
    value: `term ${term}`,
    says: say`${clientAtSentenceStart(ctx.self)} times out waiting for the leader ${nodeInSentence(oldLeader)}, so ${formatCall(op)} ${errorInSentence('is unavailable')}. Its next request will go to ${nodeInSentence(next)}`,
    milestone: op.do === 'put' ? quorumMilestones.putUnavailable(op.value) : quorumMilestones.getUnavailable(op.key),
  })
}

function finish(
  client: QuorumClientState,
  op: QuorumPutState | QuorumGetState,
  status: QuorumPutResult['status'],
  copy: ReplicaValue | null,
  ctx: QuorumContext,
): void {
  op.status = status
  markOperationAsReturned(client, op.id)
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
