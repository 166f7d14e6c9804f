import type { OperationId } from '../../engine/kernel/role.ts'
import type { ChordState, Routing } from './messages.ts'
import type { ChordContext } from './requests.ts'
import type { ChordSettings } from './settings.ts'

/**
 * A generous average for the dead nodes that a lookup meets per hop. Reaching it requires more than half of the ring to
 * be down.
 */
const DEAD_A_HOP = 8
/** Lookups by successors are not expected to take more hops than this. */
const LONGEST_WALK = 20_000

/**
 * Returns the worst-case duration of a lookup, in request timeouts. A lookup by fingers takes at most one hop per
 * identifier bit.
 */
function mostTimeouts(routing: Routing, { bits, size }: ChordSettings): number {
  return routing === 'finger' ? DEAD_A_HOP * bits : Math.min(size, LONGEST_WALK)
}

/** Starts the overall timeout of a user's operation, because a node may crash after it has accepted the query. */
export function awaitAnswer(
  n: ChordState,
  operation: OperationId,
  routing: Routing,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  if (!settings.waits) return
  const delay_us = mostTimeouts(routing, settings) * settings.timeout_us
  const timer = ctx.setTimer({ kind: 'unanswered', operation }, delay_us, 'foreground')
  n.unanswered = { ...n.unanswered, [operation]: timer }
}

/** Cancels the overall timeout of an operation that has succeeded or failed. */
export function endPatience(n: ChordState, operation: OperationId, ctx: ChordContext): void {
  const timer = n.unanswered?.[operation]
  if (timer === undefined) return
  ctx.cancelTimer(timer)
  delete (n.unanswered as Record<OperationId, unknown>)[operation]
}
