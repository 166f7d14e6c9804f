import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import { QUORUM_LIMITS } from '../config.ts'
import type { Name, ReplicaState } from '../messages.ts'
import type { Quorum } from '../quorum.ts'
import { compare } from './antiEntropy.ts'
import { openWith, type ReplicaContext } from './comparison.ts'
import type { Comparison } from './messages.ts'

/** Sets the timer for a replica's next periodic round. The total number of rounds over all replicas is limited. */
export function schedule(n: ReplicaState, { antiEntropy_us, nodes }: Quorum, ctx: ReplicaContext): void {
  if (antiEntropy_us === undefined || n.rounds * nodes.length >= QUORUM_LIMITS.rounds) return
  ctx.setTimer({ do: 'antiEntropy' }, antiEntropy_us, 'background')
}

/**
 * Starts a comparison with the next replica in round-robin order. Skips the round if a comparison with that replica is
 * still running.
 */
export function scheduled(n: ReplicaState, quorum: Quorum, ctx: ReplicaContext): void {
  const others = quorum.nodes.filter((name) => name !== ctx.self)
  const other = others[n.rounds % Math.max(others.length, 1)]
  if (other === undefined) return
  const open = openWith(n, other, ctx.self as Name)
  if (open === undefined || open.waited >= open.patience) compare(n, other, true, quorum, ctx)
  else waitOn(n, open, ctx)
  ctx.announce?.({ routine: true })
  schedule(n, quorum, ctx)
}

/** A skipped round still counts toward the limit, so that the rounds also end on a slow network. */
function waitOn(n: ReplicaState, open: Comparison, ctx: ReplicaContext): void {
  n.rounds++
  open.waited++
  ctx.explain?.({
    line: 'sync.start',
    says: say`Replica ${nodeSegment(ctx.self)} skips this anti-entropy round, because its comparison with ${nodeSegment(open.with)} is still running`,
  })
}
