import { copyData } from '../../../engine/checker/storage/plainData.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { QuorumContext } from '../facts.ts'
import type { FallbackAssignment, QuorumClientState, QuorumNodeName, QuorumPutState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue } from '../versions.ts'
import { countVotes, formsQuorum } from '../votes.ts'
import {
  assignFallbackNodes,
  cancelFallbackNodeTimer,
  findUnresponsiveReplicas,
  sendHintedWrite,
  startFallbackNodeTimer,
} from './fallbackNodes.ts'
import type { QuorumRequestCommand } from './operations.ts'
import { createQuorumPutState, finishClientOperation, startOperationTimeout } from './operations.ts'
import { cancelHintCreationIfAllAcked, startHintCreationTimer } from './strictQuorumHints.ts'

/**
 * `client.put(k, v)` (CS162 slides 3 and 4): sends the write to all N replicas of the key. The client then waits for W
 * acks, so `handlePutAck`, `handlePutRefusal` and `handlePutTimeout` run the remaining lines of the pseudocode.
 */
export function startQuorumPut(
  client: QuorumClientState,
  command: QuorumRequestCommand<'put'>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const op = createQuorumPutState(client, command, quorum, ctx)
  const copy = cloneReplicaValue(op)
  for (const replica of op.replicas) ctx.send(replica, { kind: 'write', operation: op.id, key: op.key, copy })
  startOperationTimeout(op, quorum, ctx)
  startFallbackNodeTimer(op, quorum, ctx)
  startHintCreationTimer(op, quorum, ctx)
  client.operations.push(op)
  ctx.note?.({ kind: 'putStarted', op: copyData(op), level: command.level })
}

/** Handles an ack: the replica has stored the value or has a newer one. The put returns at the W-th ack. */
export function handlePutAck(
  client: QuorumClientState,
  op: QuorumPutState,
  from: QuorumNodeName,
  hasNewer: boolean,
  ctx: QuorumContext,
): void {
  if (op.acks.includes(from)) return ctx.note?.({ kind: 'duplicateReplyIgnored', from, verb: 'put' })
  op.acks.push(from)
  cancelHintCreationIfAllAcked(op, ctx)
  if (hasNewer) op.newerAt = [...(op.newerAt ?? []), from]
  // If the network duplicated the write, the replica may have refused one copy and stored the other. The ack wins.
  if (op.refused.includes(from)) op.refused = withoutItem(op.refused, from)
  // Wait for W acks, then return ok.
  if (op.status === 'pending' && formsQuorum(op.acks, op)) {
    finishClientOperation(client, op, { status: 'ok', acks: op.acks }, ctx)
    ctx.note?.({ kind: 'putSucceeded', op: copyData(op) })
  } else ctx.noteDetail?.({ kind: 'ackReceived', op: copyData(op), from, hasNewer })
}

/**
 * Handles a replica's refusal to store the value. After more than N − W refusals, W acks are impossible and the put
 * fails. In a sloppy quorum, a fallback node takes the write instead, as long as one is left.
 */
export function handlePutRefusal(
  client: QuorumClientState,
  op: QuorumPutState,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const isDuplicate = op.refused.includes(from) || op.acks.includes(from)
  if (!isDuplicate) op.refused.push(from)
  if (isDuplicate || op.status !== 'pending')
    return ctx.noteDetail?.({ kind: 'refusalIgnored', op: copyData(op), from, isDuplicate })
  const isSloppy = quorum.sloppy
  const nodeCount = op.replicas.length + (isSloppy ? quorum.fallbacksOf(op.key).length : 0)
  const totalVotes = op.votes ? countVotes(op.replicas, op.votes) : nodeCount
  // If more than N − W replicas refuse, fail.
  if (countVotes(op.refused, op.votes) > totalVotes - op.need) {
    finishClientOperation(client, op, { status: 'failed', acks: op.acks }, ctx)
    return ctx.note?.({ kind: 'putFailed', op: copyData(op), totalVotes })
  }
  const home = op.standIns.find(({ node }) => node === from)?.home ?? from
  const fallbacks = isSloppy ? assignFallbackNodes(op, [home], quorum) : []
  const hasFallback = fallbacks.length > 0
  ctx.noteDetail?.({ kind: 'refusalCounted', op: copyData(op), from, nodeCount, totalVotes, isSloppy, hasFallback })
  if (hasFallback) writeToFallbacks(op, fallbacks, quorum, ctx)
}

/**
 * On timeout, the put returns "unavailable". The value may still be stored, because the acks may only be lost or late.
 */
export function handlePutTimeout(
  client: QuorumClientState,
  op: QuorumPutState,
  { unreachable }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const status = unreachable === 'answerLocal' && op.acks.length > 0 ? 'ok' : 'unavailable'
  finishClientOperation(client, op, { status, acks: op.acks }, ctx)
  ctx.note?.({ kind: 'putTimedOut', op: copyData(op) })
}

/**
 * Sends the write, with a hint, to fallback nodes in place of the replicas that have not responded (Dynamo 2007,
 * section 4.6).
 */
export function sendWriteToFallbackNodes(op: QuorumPutState, quorum: QuorumSettings, ctx: QuorumContext): void {
  op.standInTimer = null
  const fallbacks = assignFallbackNodes(op, findUnresponsiveReplicas(op, op.acks), quorum)
  if (fallbacks.length === 0) return
  // List the nodes whose acks are overdue. If a replica refused the write, the client was waiting for that replica's
  // fallback node, so the fallback node is listed instead.
  const nodes = fallbacks.map(({ home }) =>
    op.refused.includes(home) ? (op.standIns.findLast((item) => item.home === home)?.node ?? home) : home,
  )
  ctx.note?.({ kind: 'acksOverdue', nodes })
  writeToFallbacks(op, fallbacks, quorum, ctx)
}

function writeToFallbacks(
  op: QuorumPutState,
  fallbacks: readonly FallbackAssignment[],
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  op.standIns.push(...fallbacks)
  for (const fallback of fallbacks) sendHintedWrite(op, fallback, ctx)
  // Restart the timer, so that the fallback nodes get as much time as the replicas had.
  cancelFallbackNodeTimer(op, ctx)
  startFallbackNodeTimer(op, quorum, ctx)
  ctx.note?.({ kind: 'writeSentToFallbacks', fallbacks })
}
