import { copyData } from '../../../engine/checker/storage/plainData.ts'
import { withoutItem, withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumClientState, QuorumGetState, QuorumNodeName } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from '../versions.ts'
import { countVotes, sendersOfReplies } from '../votes.ts'
import { cancelFallbackNodeTimer } from './fallbackNodes.ts'
import { finishQuorumGet, startOperationTimeout } from './operations.ts'

/**
 * Sends the newest value in the background to the replicas that responded with an older one (Dynamo 2007, section 5).
 * Runs after the get returns and after each late response, so the value may be newer than the get's result. Fallback
 * nodes are skipped, because they are not replicas of the key.
 */
export function runAsyncReadRepair(op: QuorumGetState, { read, code }: QuorumSettings, ctx: QuorumContext): void {
  if (read !== 'asyncRepair' || op.status !== 'ok' || !code.has('get.repair')) return
  const best = mergeNewestVersions(op.answers.map(({ copy }) => copy))
  if (best === null) return
  const last = op.repair
  const isNewValue = last === null || !haveSameVersions(last.copy, best)
  const sent = isNewValue ? [] : last.to
  const stale = sendersOfReplies(
    op.answers.filter(
      ({ from, copy }) => op.replicas.includes(from) && !sent.includes(from) && hasNewerVersion(best, copy),
    ),
  )
  if (isNewValue) {
    const isRevised = last !== null && last.to.length > 0
    op.repair = { copy: best, to: stale, acks: [], refused: [], need: 0, ...(isRevised && { isRevised }) }
  } else last.to.push(...stale)
  if (stale.length === 0) return
  sendRepair(op, best, stale, ctx)
  ctx.note?.({ kind: 'asyncRepairSent', copy: best, replicas: [...stale] })
}

/**
 * Starts a repair that must reach W replicas before the get returns, if the read mode requires one. Returns whether the
 * get must wait for acks.
 *
 * A write-back sends the value to all N replicas (Attiya, Bar-Noy and Dolev 1995). In a blocking read repair, the
 * replicas that already returned this value count toward W, and only the others receive it.
 */
export function startBlockingReadRepair(
  op: QuorumGetState,
  copy: ReplicaValue,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): boolean {
  const { read, w, code } = quorum
  const isWriteBack = read === 'writeBack'
  if (!(isWriteBack || read === 'blockingRepair') || !code.has('get.repair')) return false
  if (!isWriteBack) {
    const differ = op.answers.some((reply) => !haveSameVersions(reply.copy, copy))
    ctx.noteDetail?.({ kind: 'responsesCompared', op: copyData(op), differ })
    if (!differ) return false
  }
  ctx.cancelTimer(op.timer)
  cancelFallbackNodeTimer(op, ctx)
  startOperationTimeout(op, quorum, ctx)
  const acks = isWriteBack ? [] : sendersOfReplies(op.answers.filter((reply) => !hasNewerVersion(copy, reply.copy)))
  const to = withoutItems(op.replicas, acks)
  op.repair = { copy: cloneReplicaValue(copy), to, acks, refused: [], need: w }
  sendRepair(op, copy, to, ctx)
  ctx.noteDetail?.({ kind: 'blockingRepairStarted', op: copyData(op), isWriteBack })
  // If W is small, the replicas that responded with the newest version may already form a write quorum.
  return countVotes(acks, op.votes) < w && code.has('get.acks')
}

function sendRepair(
  { id, key }: QuorumGetState,
  copy: ReplicaValue,
  to: readonly QuorumNodeName[],
  ctx: QuorumContext,
) {
  for (const name of to) ctx.send(name, { kind: 'repair', operation: id, key, copy: cloneReplicaValue(copy) })
}

/**
 * Handles an ack for a get's repair: the replica has stored the value or has a newer one. The get returns after W acks.
 */
export function handleReadRepairAck(
  client: QuorumClientState,
  op: QuorumGetState,
  from: QuorumNodeName,
  hasNewer: boolean,
  ctx: QuorumContext,
): void {
  const { repair } = op
  if (repair === null) return
  if (hasNewer) repair.isSuperseded = true
  const isDuplicate = repair.acks.includes(from)
  if (!isDuplicate) repair.acks.push(from)
  repair.refused = withoutItem(repair.refused, from)
  if (op.status === 'pending' && !isDuplicate && countVotes(repair.acks, op.votes) >= repair.need) {
    finishQuorumGet(client, op, 'ok', repair.copy, ctx)
    ctx.note?.({ kind: 'repairSucceeded', op: copyData(op) })
  } else ctx.noteDetail?.({ kind: 'repairAckReceived', op: copyData(op), from, hasNewer, isDuplicate })
}

/** Handles a replica's refusal to store a get's repair. After more than N − W refusals, the get fails. */
export function handleReadRepairRefusal(
  client: QuorumClientState,
  op: QuorumGetState,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  const { repair } = op
  if (repair === null || op.status !== 'pending' || repair.acks.includes(from))
    return ctx.noteDetail?.({ kind: 'repairRefusalIgnored', op: copyData(op), from })
  if (!repair.refused.includes(from)) repair.refused.push(from)
  if (countVotes(repair.refused, op.votes) > countVotes(op.replicas, op.votes) - repair.need) {
    finishQuorumGet(client, op, 'failed', null, ctx)
    ctx.note?.({ kind: 'repairFailed', op: copyData(op) })
  } else ctx.noteDetail?.({ kind: 'repairRefusalCounted', op: copyData(op), from })
}
