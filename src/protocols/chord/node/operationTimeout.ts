import type { OperationId } from '../../../engine/kernel/role.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordRoutingMethod, ChordState } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'

/**
 * How many timeouts a lookup may spend on each hop, on average. The limit is generous: a lookup meets this many dead
 * nodes only if more than half of the ring is down.
 */
const MAX_TIMEOUTS_PER_HOP = 8
/** Lookups by successors are not expected to take more hops than this. */
const MAX_SUCCESSOR_HOPS = 20_000

/**
 * Starts a timeout for a user's whole operation. Timeouts of single hops are not enough, because a node may acknowledge
 * the query and then crash.
 */
export function startChordOperationTimeout(
  n: ChordState,
  operation: OperationId,
  routing: ChordRoutingMethod,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  if (!settings.waits) return
  const { bits, size, timeout_us } = settings
  // Wait as long as the slowest lookup can take. A lookup by fingers takes at most one hop per identifier bit.
  const maxTimeouts = routing === 'finger' ? MAX_TIMEOUTS_PER_HOP * bits : Math.min(size, MAX_SUCCESSOR_HOPS)
  const timer = ctx.setTimer({ kind: 'unanswered', operation }, maxTimeouts * timeout_us, 'foreground')
  n.unanswered = { ...n.unanswered, [operation]: timer }
}

/** Cancels the overall timeout of an operation that has succeeded or failed. */
export function cancelChordOperationTimeout(n: ChordState, operation: OperationId, ctx: ChordContext): void {
  const timer = n.unanswered?.[operation]
  if (timer === undefined) return
  ctx.cancelTimer(timer)
  delete n.unanswered?.[operation]
}
