import { createDelegatingContext } from '../../dht/forwardingContext.ts'
import type { ChordContext, ChordRole } from '../facts.ts'
import { CHORD_MAINTENANCE_PROCEDURES } from '../messages.ts'

/**
 * A context that marks its messages and timers as `isAwaited`. The scenario's next action waits until they have been
 * handled.
 */
interface AwaitedContext extends ChordContext {
  readonly original: ChordContext
}

/**
 * Wraps a role, so that the scenario waits for maintenance that one of its actions started. Normally the scenario does
 * not wait for maintenance, because periodic maintenance never ends. The wrapper marks all messages and timers that
 * such an action causes as `isAwaited`.
 */
export function withManualMaintenanceAwaited(role: ChordRole): ChordRole {
  return {
    ...role,
    onCommand(n, command, ctx: ChordContext) {
      const isMaintenance = CHORD_MAINTENANCE_PROCEDURES.some((verb) => verb === command.do)
      role.onCommand(n, command, contextWithAwaitedFlag(isMaintenance, ctx))
    },
    onMessage: (n, message, from, ctx: ChordContext) =>
      role.onMessage(n, message, from, contextWithAwaitedFlag(message.isAwaited, ctx)),
    onTimer: (n, timer, ctx: ChordContext) => role.onTimer(n, timer, contextWithAwaitedFlag(timer.isAwaited, ctx)),
  }
}

/** Whether the running handler is part of maintenance that an action started, in a run with periodic maintenance. */
export function isManualMaintenanceContext(ctx: ChordContext): ctx is AwaitedContext {
  return 'original' in ctx
}

/**
 * Returns a version of `ctx` that marks its messages and timers as `isAwaited`. If `isAwaited` is not true, returns the
 * original context, which marks nothing.
 */
export function contextWithAwaitedFlag(isAwaited: boolean | undefined, ctx: ChordContext): ChordContext {
  const original = isManualMaintenanceContext(ctx) ? ctx.original : ctx
  if (!isAwaited) return original
  const awaited: AwaitedContext = {
    ...createDelegatingContext(original),
    original,
    send: (to, message) => original.send(to, { ...message, isAwaited }),
    setTimer: (timer, delay_us) => original.setTimer({ ...timer, isAwaited }, delay_us, 'foreground'),
  }
  return awaited
}
