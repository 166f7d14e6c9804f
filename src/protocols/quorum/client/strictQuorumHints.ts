import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumPutState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { sendHintedWrite } from './fallbackNodes.ts'

/**
 * Starts the timer for hinted handoff in a strict quorum, as in Cassandra. When it fires, the client asks one
 * responsive replica to keep a hint for each unresponsive replica. A hint does not count as an ack, and may be stored
 * after the put has returned.
 */
export function startHintCreationTimer(
  op: QuorumPutState,
  { sloppy, standIn_us }: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (sloppy || standIn_us === undefined) return
  op.hintTimer = ctx.setTimer({ operation: op.id, do: 'hint' }, standIn_us, 'foreground')
}

const getUnresponsiveReplicas = ({ replicas, acks }: QuorumPutState) => withoutItems(replicas, acks)

export function cancelHintCreationIfAllAcked(op: QuorumPutState, ctx: QuorumContext): void {
  if (op.hintTimer === undefined || getUnresponsiveReplicas(op).length > 0) return
  ctx.cancelTimer(op.hintTimer)
  delete op.hintTimer
}

export function sendHintsForUnresponsiveReplicas(op: QuorumPutState, ctx: QuorumContext): void {
  delete op.hintTimer
  const homes = getUnresponsiveReplicas(op)
  const [holder] = op.acks
  if (holder !== undefined) for (const home of homes) sendHintedWrite(op, { home, node: holder }, ctx)
  ctx.note?.({ kind: 'hintsRequested', value: op.value, homes, holder })
}
