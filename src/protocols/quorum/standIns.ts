import { type HandlerContext, type Sentence, say } from '../../engine/kernel/role.ts'
import type { GetState, Name, PutState, QuorumMessage, QuorumTimer, StandIn } from './messages.ts'
import type { Quorum } from './quorum.ts'
import { replicaNames, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

/**
 * Assigns the next unused fallback node to each of the given replicas (sloppy quorum, Dynamo 2007, section 4.6).
 * Returns fewer assignments, or none, when the fallback nodes run out.
 */
export function standInsFor(op: PutState | GetState, homes: readonly Name[], { fallbacksOf }: Quorum): StandIn[] {
  const free = fallbacksOf(op.key).filter((name) => !op.standIns.some((one) => one.node === name))
  return homes.slice(0, free.length).map((home, i) => ({ home, node: free[i] as Name }))
}

/**
 * Returns the replicas for which neither the replica nor its latest fallback node has responded. An unresponsive
 * fallback node is thus replaced too.
 */
export function silentHomes(op: PutState | GetState, heard: readonly Name[]): Name[] {
  return waitedFor(op).filter((home) => {
    const last = op.standIns.findLast((one) => one.home === home)
    return !heard.includes(home) && (last === undefined || !heard.includes(last.node))
  })
}

function waitedFor(op: PutState | GetState): readonly Name[] {
  return op.do === 'put' ? op.replicas : op.replicas.filter((name) => op.asked.includes(name))
}

/** Starts the timer for switching to fallback nodes, if the quorum is sloppy and unused fallback nodes remain. */
export function waitForHomes(
  op: PutState | GetState,
  { sloppy, standIn_us, fallbacksOf }: Quorum,
  ctx: ClientContext,
): void {
  const isLeft = sloppy && standIn_us !== undefined && op.standIns.length < fallbacksOf(op.key).length
  op.standInTimer = isLeft ? ctx.setTimer({ operation: op.id, do: 'standIn' }, standIn_us, 'foreground') : null
}

/** Returns a sentence such as "The writer gets no reply from a and b in time". */
export function silenceText(self: Name, silent: readonly Name[]): Sentence {
  return say`${theClient(self)} gets no reply from ${replicaNames(silent)} in time`
}
