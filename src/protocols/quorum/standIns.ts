import { type Context, type Sentence, say } from '../../engine/kernel/role.ts'
import type { GetState, Name, PutState, QuorumMessage, QuorumTimer, StandIn } from './messages.ts'
import type { Quorum } from './quorum.ts'
import { replicaNames, theClient } from './words.ts'

type ClientContext = Context<QuorumMessage, QuorumTimer>

/**
 * Finds a node for each of some homes: the next ones that are no home and were not asked yet (sloppy quorum, Dynamo 2007,
 * section 4.6). Empty when none are left.
 */
export function standInsFor(op: PutState | GetState, homes: readonly Name[], { standInsOf }: Quorum): StandIn[] {
  const free = standInsOf(op.key).filter((name) => !op.standIns.some((one) => one.node === name))
  return homes.slice(0, free.length).map((home, i) => ({ home, node: free[i] as Name }))
}

/** The homes for which nobody has been heard. A stand-in that is silent itself needs a stand-in, too. */
export function silentHomes(op: PutState | GetState, heard: readonly Name[]): Name[] {
  return waitedFor(op).filter((home) => {
    const last = op.standIns.findLast((one) => one.home === home)
    return !heard.includes(home) && (last === undefined || !heard.includes(last.node))
  })
}

/** The homes that were asked. */
function waitedFor(op: PutState | GetState): readonly Name[] {
  return op.do === 'put' ? op.replicas : op.replicas.filter((name) => op.asked.includes(name))
}

/** Goes off again while there are nodes that can stand in. */
export function waitForHomes(
  op: PutState | GetState,
  { sloppy, standIn_us, standInsOf }: Quorum,
  ctx: ClientContext,
): void {
  const isLeft = sloppy && standIn_us !== undefined && op.standIns.length < standInsOf(op.key).length
  op.standInTimer = isLeft ? ctx.setTimer({ operation: op.id, do: 'standIn' }, standIn_us, 'foreground') : null
}

/** "The writer gets no reply from a and b". */
export function silenceText(self: Name, silent: readonly Name[]): Sentence {
  return say`${theClient(self)} gets no reply from ${replicaNames(silent)} in time`
}
