import type { TimerId } from '../../engine/kernel/role.ts'
import type { MapReduceContext } from './settings.ts'

/** Cancels the pending timer of a node or a request, if it has one. */
export function clearTimer(owner: { timer: TimerId | null }, ctx: MapReduceContext): void {
  if (owner.timer !== null) ctx.cancelTimer(owner.timer)
  owner.timer = null
}
