import { nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { QUORUM_LIMITS } from '../config.ts'
import type { QuorumContext, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { startAntiEntropy } from './antiEntropy.ts'
import { findUnfinishedComparison } from './comparison.ts'
import type { MerkleComparison } from './messages.ts'

/** Sets the timer for a replica's next periodic round. The total number of rounds over all replicas is limited. */
export function scheduleAntiEntropy(
  n: QuorumReplicaState,
  { antiEntropy_us, nodes }: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (antiEntropy_us === undefined || n.rounds * nodes.length >= QUORUM_LIMITS.rounds) return
  ctx.setTimer({ do: 'antiEntropy' }, antiEntropy_us, 'background')
}

/**
 * Starts a comparison with the next replica in round-robin order. Skips the round if a comparison with that replica is
 * still running.
 */
export function runAntiEntropyRound(n: QuorumReplicaState, quorum: QuorumSettings, ctx: QuorumContext): void {
  const others = quorum.nodes.filter((name) => name !== ctx.self)
  const other = others[n.rounds % Math.max(others.length, 1)]
  if (other === undefined) return
  const open = findUnfinishedComparison(n, other, ctx.self as QuorumNodeName)
  if (open === undefined || open.waited >= open.patience) startAntiEntropy(n, other, true, quorum, ctx)
  else skipRound(n, open, ctx)
  ctx.announce?.({ routine: true })
  scheduleAntiEntropy(n, quorum, ctx)
}

/**
 * Skips a round because the previous comparison is still running. The skipped round counts toward the limit on rounds,
 * so a run on a slow network still ends.
 */
function skipRound(n: QuorumReplicaState, open: MerkleComparison, ctx: QuorumContext): void {
  n.rounds++
  open.waited++
  ctx.explain?.({
    line: 'sync.start',
    says: say`Replica ${nodeInSentence(ctx.self)} skips this anti-entropy round, because its comparison with ${nodeInSentence(open.with)} is still running`,
  })
}
