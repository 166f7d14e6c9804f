import {
  callSegment,
  changeSegment,
  errorSegment,
  type HandlerContext,
  nodeSegment,
  type Role,
  say,
} from '../../../engine/kernel/role.ts'
import type {
  Asked,
  ClientState,
  GetResult,
  GetState,
  Name,
  PutResult,
  PutState,
  QuorumCommand,
  QuorumMessage,
  QuorumTimer,
} from '../messages.ts'
import { label, valueText } from '../messages.ts'
import { leaderMilestones, milestones } from '../milestones.ts'
import { findOperation, noteReturn } from '../operations.ts'
import type { Quorum } from '../quorum.ts'
import { type Copy, duplicate, valuesIn } from '../versions.ts'
import { replicaNames, theClient } from '../words.ts'
import type { Request } from './messages.ts'
import { leaderOf } from './terms.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>
type Reply = Extract<QuorumMessage, { kind: 'reply' }>

const words = (op: PutState | GetState) =>
  callSegment(op.do === 'put' ? `put(${op.key}, ${op.value})` : `get(${op.key})`)

const termOf = (client: ClientState, key: string): number => client.terms[key] ?? 1

/** `client.put(k, v)` and `client.get(k)` in the leader scheme. */
export function invoke(
  client: ClientState,
  command: Extract<QuorumCommand, { do: 'put' | 'get' }>,
  quorum: Quorum,
  ctx: ClientContext,
): void {
  const { key } = command
  const replicas = [...quorum.replicasOf(key)]
  const op = command.do === 'put' ? newPut(client, command, replicas, quorum, ctx) : newGet(key, replicas, ctx)
  op.timer = ctx.setTimer({ operation: op.id }, quorum.timeout_us, 'foreground')
  const leader = ask(client, op, quorum, ctx)
  client.operations.push(op)
  ctx.announce?.({
    line: 'ask.send',
    value: `${leader}, term ${termOf(client, key)}`,
    says: say`${theClient(ctx.self)} calls ${words(op)}`,
    sends: say`sends the request to the leader ${nodeSegment(leader)}`,
    milestone: op.do === 'put' ? milestones.putSent(op.value) : milestones.getSent(ctx.self),
  })
}

function newPut(
  client: ClientState,
  { key, value, now_us }: Extract<QuorumCommand, { do: 'put' }>,
  replicas: Name[],
  { ackAfter }: Quorum,
  ctx: ClientContext,
): PutState {
  client.puts++
  const version = { timestamp_us: now_us + client.skew_us, writer: ctx.self as Name, seq: client.puts }
  const need = ackAfter + 1
  const asked: Asked = { do: 'put', key, value, version: { ...version }, replicas: [...replicas], need }
  const id = ctx.begin(asked)
  const mine = {
    status: 'pending' as const,
    acks: [],
    refused: [],
    standIns: [],
    timer: 0,
    standInTimer: null,
  }
  return { do: 'put', id, key, value, version, replicas, need, ...mine }
}

function newGet(key: string, replicas: Name[], ctx: ClientContext): GetState {
  const asked: Asked = { do: 'get', key, replicas: [...replicas], need: 1 }
  const id = ctx.begin(asked)
  const mine = { status: 'pending' as const, asked: [], answers: [], repair: null, standIns: [] }
  return { do: 'get', id, key, replicas, need: 1, ...mine, timer: 0, standInTimer: null }
}

/** Sends an operation to the replica that the client believes to be the leader, and returns that replica. */
function ask(client: ClientState, op: PutState | GetState, quorum: Quorum, ctx: ClientContext): Name {
  const { id: operation, key } = op
  const term = termOf(client, key)
  const leader = leaderOf(key, term, quorum)
  const put = op.do === 'put' ? { value: op.value, version: { ...op.version } } : undefined
  const request: Request = { operation, key, term, ...(put === undefined ? {} : { put }) }
  ctx.send(leader, { kind: 'request', ...request })
  op.term = term
  if (op.do === 'get') op.asked.push(leader)
  return leader
}

/** Returns the client's message and timeout handlers for the leader scheme. */
export function leaderClientOf(
  quorum: Quorum,
): Pick<Role<ClientState, QuorumMessage, QuorumTimer, QuorumCommand>, 'onMessage' | 'onTimer'> {
  return {
    onMessage(client, message, from, ctx) {
      const op = message.operation === undefined ? undefined : findOperation(client, message.operation)
      if (message.kind === 'deposed') client.terms[message.key] = Math.max(termOf(client, message.key), message.term)
      if (op?.status !== 'pending') {
        ctx.explain?.({
          line: 'ask.return',
          says: say`${theClient(ctx.self)} ignores the message ${callSegment(label(message))} from ${nodeSegment(from)}, because the operation has already ended`,
        })
      } else if (message.kind === 'reply') replied(client, op, message, from as Name, ctx)
      else if (message.kind === 'refused') failed(client, op, from as Name, ctx)
      else if (message.kind === 'deposed') askAgain(client, op, from as Name, quorum, ctx)
    },

    onTimer(client, { operation }, ctx) {
      const op = operation === undefined ? undefined : findOperation(client, operation)
      if (op?.status === 'pending') timedOut(client, op, quorum, ctx)
    },
  }
}

function replied(
  client: ClientState,
  op: PutState | GetState,
  { copy, acks }: Reply,
  from: Name,
  ctx: ClientContext,
): void {
  if (op.do === 'put') op.acks = [...acks]
  else op.answers.push({ from, copy: copy && duplicate(copy) })
  finish(client, op, 'ok', copy, ctx)
  const outcome = op.do === 'put' ? 'returns ok' : `returns ${valueText(copy)}`
  const where = op.do === 'put' ? say`. The write is confirmed on ${replicaNames(acks)}` : []
  ctx.announce?.({
    line: 'ask.return',
    value: op.do === 'put' ? 'ok' : valueText(copy),
    says: say`${theClient(ctx.self)} receives the reply of the leader ${nodeSegment(from)}, so ${words(op)} ${changeSegment(outcome)}${where}`,
    milestone:
      op.do === 'put' ? milestones.putOkViaLeader(op.value, acks.length) : leaderMilestones.getOk(...valuesIn(copy)),
  })
}

function failed(client: ClientState, op: PutState | GetState, from: Name, ctx: ClientContext): void {
  finish(client, op, 'failed', null, ctx)
  ctx.announce?.({
    line: 'ask.return',
    value: 'refused',
    says: say`${theClient(ctx.self)} learns that the leader ${nodeSegment(from)} refused the write, so ${words(op)} ${errorSegment('fails')}`,
    milestone: op.do === 'put' ? milestones.putFailed(op.value) : milestones.getFailed(op.key),
  })
}

function askAgain(client: ClientState, op: PutState | GetState, from: Name, quorum: Quorum, ctx: ClientContext): void {
  const leader = ask(client, op, quorum, ctx)
  ctx.explain?.({
    line: 'ask.deposed',
    value: `term ${termOf(client, op.key)}`,
    says: say`${theClient(ctx.self)} learns from ${nodeSegment(from)} that ${changeSegment(`${leader} is the leader`)} of term ${termOf(client, op.key)}`,
    sends: say`resends ${words(op)} to ${nodeSegment(leader)}`,
  })
}

/**
 * The leader did not respond, so the client moves to the next term, whose leader takes over when it is contacted. A get
 * is retried. A put is not, because it may already have been applied.
 */
function timedOut(client: ClientState, op: PutState | GetState, quorum: Quorum, ctx: ClientContext): void {
  const asked = op.term ?? 1
  // Another operation may already have moved the client to a later term.
  const term = Math.max(termOf(client, op.key), asked + 1)
  client.terms[op.key] = term
  const silent = leaderOf(op.key, asked, quorum)
  const next = leaderOf(op.key, term, quorum)
  if (op.do === 'get' && op.asked.length < op.replicas.length) {
    op.timer = ctx.setTimer({ operation: op.id }, quorum.timeout_us, 'foreground')
    ask(client, op, quorum, ctx)
    ctx.announce?.({
      line: 'ask.timeout',
      value: `term ${term}`,
      says: say`${theClient(ctx.self)} times out waiting for the leader ${nodeSegment(silent)}`,
      sends: say`asks replica ${nodeSegment(next)} to become the leader of ${changeSegment(`term ${term}`)} and to handle ${words(op)}`,
      milestone: milestones.requestFailover(next),
    })
    return
  }
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'ask.timeout',
    value: `term ${term}`,
    says: say`${theClient(ctx.self)} times out waiting for the leader ${nodeSegment(silent)}, so ${words(op)} ${errorSegment('is unavailable')}. Its next request will go to ${nodeSegment(next)}`,
    milestone: op.do === 'put' ? milestones.putUnavailable(op.value) : milestones.getUnavailable(op.key),
  })
}

function finish(
  client: ClientState,
  op: PutState | GetState,
  status: PutResult['status'],
  copy: Copy | null,
  ctx: ClientContext,
): void {
  op.status = status
  noteReturn(client, op.id)
  ctx.cancelTimer(op.timer)
  if (op.do === 'put') {
    const result: PutResult = {
      status,
      acks: [...op.acks],
      ...(copy === null ? {} : { version: duplicate(copy).version }),
    }
    ctx.reply(op.id, result)
    return
  }
  const answers = op.answers.map((reply) => ({ from: reply.from, copy: reply.copy && duplicate(reply.copy) }))
  const result: GetResult = { status, answers, copy: copy && duplicate(copy) }
  ctx.reply(op.id, result)
}
