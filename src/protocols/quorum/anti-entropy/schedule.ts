import { withoutItem } from '../../../engine/text/collections.ts'
import { QUORUM_LIMITS } from '../config.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { startAntiEntropy } from './antiEntropy.ts'
import { findUnfinishedMerkleComparison } from './comparison.ts'

/**
 * Sets the timer for a replica's next periodic round. Sets no timer once the replica has run its share of the rounds
 * that a run allows.
 */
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
  const others = withoutItem(quorum.nodes, ctx.self)
  const other = others[n.rounds % Math.max(others.length, 1)]
  if (other === undefined) return
  const open = findUnfinishedMerkleComparison(n, other, ctx.self)
  if (open === undefined || open.waited >= open.patience) startAntiEntropy({ n, other, quorum, ctx }, true)
  else {
    // A skipped round counts toward the limit on rounds, so a run on a slow network still ends.
    n.rounds++
    open.waited++
    ctx.note?.({ kind: 'comparisonSkipped', to: other })
  }
  scheduleAntiEntropy(n, quorum, ctx)
}
