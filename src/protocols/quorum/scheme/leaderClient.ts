import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumRequestCommand } from '../client/operations.ts'
import {
  createQuorumGetState,
  createQuorumPutState,
  findClientOperation,
  finishClientOperation,
  startOperationTimeout,
} from '../client/operations.ts'
import type { QuorumContext } from '../facts.ts'
import type {
  QuorumClientState,
  QuorumMessage,
  QuorumNodeName,
  QuorumOperationState,
  QuorumPutResult,
} from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, type ReplicaValue } from '../versions.ts'
import { getLeaderOfTerm } from './leaderState.ts'

const termOf = (client: QuorumClientState, key: string): number => client.terms[key] ?? 1

/**
 * Starts `client.put(k, v)` or `client.get(k)` in leader-based replication, by sending the request to the key's leader.
 */
export function startOperationViaLeader(
  client: QuorumClientState,
  command: QuorumRequestCommand,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const op =
    command.do === 'put'
      ? createQuorumPutState(client, command, quorum, ctx)
      : createQuorumGetState(command, quorum, ctx)
  startOperationTimeout(op, quorum, ctx)
  const to = sendToLeader(client, op, quorum, ctx)
  client.operations.push(op)
  ctx.note?.({ kind: 'requestSentToLeader', op: copyData(op), to })
}

/** Sends an operation to the replica that the client believes to be the leader, and returns that replica. */
function sendToLeader(
  client: QuorumClientState,
  op: QuorumOperationState,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): QuorumNodeName {
  const { id: operation, key } = op
  const term = termOf(client, key)
  const leader = getLeaderOfTerm(key, term, quorum)
  ctx.send(leader, { kind: 'request', operation, key, term, ...(op.do === 'put' && { put: cloneReplicaValue(op) }) })
  op.term = term
  if (op.do === 'get') op.asked.push(leader)
  return leader
}

/** Handles a reply, a refusal, or the news that the receiver of a request is no longer the leader. */
export function handleMessageFromLeader(
  client: QuorumClientState,
  message: QuorumMessage,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const op = findClientOperation(client, message.operation)
  if (message.kind === 'deposed') client.terms[message.key] = Math.max(termOf(client, message.key), message.term)
  if (op?.status !== 'pending') ctx.note?.({ kind: 'lateReplyIgnored', from, message })
  else if (message.kind === 'reply') {
    const { copy, acks } = message
    if (op.do === 'put') op.acks = [...acks]
    else op.answers.push(copyData({ from, copy }))
    finish(client, op, 'ok', copy, ctx)
    ctx.note?.({ kind: 'leaderReplied', op: copyData(op), from, copy })
  } else if (message.kind === 'refused') {
    finish(client, op, 'failed', null, ctx)
    ctx.note?.({ kind: 'leaderRefused', op: copyData(op), from })
  } else if (message.kind === 'deposed') {
    const to = sendToLeader(client, op, quorum, ctx)
    ctx.noteDetail?.({ kind: 'requestRedirected', op: copyData(op), from, to })
  }
}

/**
 * Handles a timeout of the leader. The client moves to the next term, whose leader will take over when it receives a
 * request. A get is retried with the new leader. A put is not retried, because the old leader may already have applied
 * it.
 */
export function handleLeaderTimeout(
  client: QuorumClientState,
  op: QuorumOperationState,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { key, term: oldTerm = 1 } = op
  // Another operation may already have moved the client to a later term.
  const term = Math.max(termOf(client, key), oldTerm + 1)
  client.terms[key] = term
  if (op.do === 'get' && op.asked.length < op.replicas.length) {
    startOperationTimeout(op, quorum, ctx)
    sendToLeader(client, op, quorum, ctx)
  } else finish(client, op, 'unavailable', null, ctx)
  ctx.note?.({
    kind: 'leaderTimedOut',
    op: copyData(op),
    oldLeader: getLeaderOfTerm(key, oldTerm, quorum),
    newLeader: getLeaderOfTerm(key, term, quorum),
    term,
  })
}

function finish(
  client: QuorumClientState,
  op: QuorumOperationState,
  status: QuorumPutResult['status'],
  copy: ReplicaValue | null,
  ctx: QuorumContext,
): void {
  if (op.do === 'get') finishClientOperation(client, op, { status, answers: op.answers, copy }, ctx)
  else finishClientOperation(client, op, { status, acks: op.acks, ...(copy && { version: copy.version }) }, ctx)
}
