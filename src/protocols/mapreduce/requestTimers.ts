import type { TimerId } from '../../engine/kernel/role.ts'
import type { MapReduceContext, MapReduceSettings } from './settings.ts'

/** Starts the timeout of a request about the job, which the client or the master has just sent. */
export const startReplyTimer = (settings: MapReduceSettings, ctx: MapReduceContext): TimerId =>
  ctx.setTimer({ kind: 'noAnswer' }, settings.replyTimeout(0), 'foreground')

/** Cancels the pending timer of a node or a request, if it has one. */
export function clearTimer(owner: { timer: TimerId | null }, ctx: MapReduceContext): void {
  if (owner.timer !== null) ctx.cancelTimer(owner.timer)
  owner.timer = null
}
