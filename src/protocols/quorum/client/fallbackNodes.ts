import { type Sentence, say } from '../../../engine/kernel/role.ts'
import type { FallbackAssignment, QuorumContext, QuorumGetState, QuorumNodeName, QuorumPutState } from '../messages.ts'
import { clientAtSentenceStart, replicasInSentence } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'

/**
 * Assigns the next unused fallback node to each of the given replicas (sloppy quorum, Dynamo 2007, section 4.6).
 * Returns fewer assignments, or none, when the fallback nodes run out.
 */
export function assignFallbackNodes(
  op: QuorumPutState | QuorumGetState,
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
  op: QuorumPutState | QuorumGetState,
  responders: readonly QuorumNodeName[],
): QuorumNodeName[] {
  return getContactedReplicas(op).filter((home) => {
    const last = op.standIns.findLast((item) => item.home === home)
    return !responders.includes(home) && (last === undefined || !responders.includes(last.node))
  })
}

function getContactedReplicas(op: QuorumPutState | QuorumGetState): readonly QuorumNodeName[] {
  return op.do === 'put' ? op.replicas : op.replicas.filter((name) => op.asked.includes(name))
}

/** Starts the timer for switching to fallback nodes, if the quorum is sloppy and unused fallback nodes remain. */
export function startFallbackTimer(
  op: QuorumPutState | QuorumGetState,
  { sloppy, standIn_us, fallbacksOf }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const hasFallbacksLeft = sloppy && standIn_us !== undefined && op.standIns.length < fallbacksOf(op.key).length
  op.standInTimer = hasFallbacksLeft
    ? ctx.setTimer({ operation: op.id, do: 'standIn' }, standIn_us, 'foreground')
    : null
}

/** Returns a sentence such as "The writer gets no reply from a and b in time". */
export function describeMissingReplies(
  self: QuorumNodeName,
  unresponsive: readonly QuorumNodeName[],
  reply = 'reply',
): Sentence {
  return say`${clientAtSentenceStart(self)} gets no ${reply} from ${replicasInSentence(unresponsive)} in time`
}
