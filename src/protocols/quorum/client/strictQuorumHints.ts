import { messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import type { QuorumContext, QuorumNodeName, QuorumPutState } from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import { clientAtSentenceStart, formatQuorumProgress } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue } from '../versions.ts'
import { describeMissingReplies } from './fallbackNodes.ts'

/**
 * Starts the timer for hinted handoff in a strict quorum, as in Cassandra. When it fires, the client asks one
 * responsive replica to keep a hint for each unresponsive replica. A hint does not count as an ack, and may be stored
 * after the put has returned.
 */
export function startHintedHandoffTimer(
  op: QuorumPutState,
  { sloppy, standIn_us }: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (sloppy || standIn_us === undefined) return
  op.hintTimer = ctx.setTimer({ operation: op.id, do: 'hint' }, standIn_us, 'foreground')
}

const getUnresponsiveReplicas = ({ replicas, acks }: QuorumPutState) => replicas.filter((name) => !acks.includes(name))

export function cancelHintTimerIfAllAcked(op: QuorumPutState, ctx: QuorumContext): void {
  if (op.hintTimer === undefined || getUnresponsiveReplicas(op).length > 0) return
  ctx.cancelTimer(op.hintTimer)
  delete op.hintTimer
}

export function sendHintsForMissingReplicas(op: QuorumPutState, ctx: QuorumContext): void {
  delete op.hintTimer
  const unresponsive = getUnresponsiveReplicas(op)
  // A replica that refused the write also needs a hint, but it did reply.
  const missing = describeMissingReplies(ctx.self as QuorumNodeName, unresponsive, 'acknowledgment')
  const [hintHolder] = op.acks
  if (hintHolder === undefined) {
    ctx.explain?.({
      line: 'put.hint',
      says: say`${missing}, so no replica can store a hint`,
    })
    return
  }
  const { id: operation, key, value, version } = op
  for (const home of unresponsive)
    ctx.send(hintHolder, { kind: 'write', operation, key, copy: cloneReplicaValue({ value, version }), home })
  ctx.announce?.({
    line: 'put.hint',
    value: `${hintHolder} for ${unresponsive.join(', ')}`,
    says: missing,
    sends: say`asks replica ${nodeInSentence(hintHolder)} to store the value ${messageInSentence(value)} as a hint`,
    milestone: quorumMilestones.putHint(),
  })
}

export function narrateStoredHandoffHint(
  op: QuorumPutState,
  from: QuorumNodeName,
  home: QuorumNodeName,
  ctx: QuorumContext,
): void {
  ctx.explain?.({
    line: 'put.hint',
    value: formatQuorumProgress(op.acks, op, 'ack'),
    says: say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} stores a hint for ${nodeInSentence(home)}. The quorum is not sloppy, so a hint does not count toward W`,
  })
}
