import type { QuorumContext } from '../facts.ts'
import type { FallbackAssignment, QuorumNodeName, QuorumOperationState, QuorumPutState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue } from '../versions.ts'

/**
 * Assigns the next unused fallback node to each of the given replicas (sloppy quorum, Dynamo 2007, section 4.6).
 * Returns fewer assignments, or none, when the fallback nodes run out.
 */
export function assignFallbackNodes(
  op: QuorumOperationState,
  homes: readonly QuorumNodeName[],
  { fallbacksOf }: QuorumSettings,
): FallbackAssignment[] {
  const free = fallbacksOf(op.key).filter((name) => !op.standIns.some((item) => item.node === name))
  return homes.slice(0, free.length).map((home, i) => ({ home, node: free[i] as QuorumNodeName }))
}

/**
 * Returns the replicas that need a fallback node. A replica is included if it has not responded, and its latest
 * fallback node (if any) has not responded either.
 */
export function findUnresponsiveReplicas(
  op: QuorumOperationState,
  responders: readonly QuorumNodeName[],
): QuorumNodeName[] {
  return op.replicas.filter((home) => {
    if (op.do === 'get' && !op.asked.includes(home)) return false
    const last = op.standIns.findLast((item) => item.home === home)
    return !responders.includes(home) && (last === undefined || !responders.includes(last.node))
  })
}

/** Starts the timer for switching to fallback nodes, if the quorum is sloppy and unused fallback nodes remain. */
export function startFallbackNodeTimer(
  op: QuorumOperationState,
  { sloppy, standIn_us, fallbacksOf }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const hasFallbacksLeft = sloppy && standIn_us !== undefined && op.standIns.length < fallbacksOf(op.key).length
  op.standInTimer = hasFallbacksLeft
    ? ctx.setTimer({ operation: op.id, do: 'standIn' }, standIn_us, 'foreground')
    : null
}

export function cancelFallbackNodeTimer(op: QuorumOperationState, ctx: QuorumContext): void {
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  op.standInTimer = null
}

/** Asks a node to store a put's value as a hint for the replica `home`. */
export function sendHintedWrite(op: QuorumPutState, { home, node }: FallbackAssignment, ctx: QuorumContext): void {
  ctx.send(node, { kind: 'write', operation: op.id, key: op.key, copy: cloneReplicaValue(op), home })
}
