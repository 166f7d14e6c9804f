import type { Role } from '../../../engine/kernel/role.ts'
import { createDelegatingContext } from '../../dht/forwardingContext.ts'
import {
  CHORD_MAINTENANCE_PROCEDURES,
  type ChordCommand,
  type ChordMessage,
  type ChordState,
  type ChordTimer,
} from '../messages.ts'
import type { ChordContext } from './requests.ts'

type ChordRole = Role<ChordState, ChordMessage, ChordTimer, ChordCommand>

/** A context whose messages and timers keep the run from settling. */
interface AwaitedContext extends ChordContext {
  readonly original: ChordContext
}

/**
 * Periodic maintenance runs in the background, so the script does not wait for it. The same procedures must run to
 * completion when an action starts them. This role marks everything that such an action causes as `isAwaited`.
 */
export function withWaitingForManualMaintenance(role: ChordRole): ChordRole {
  return {
    ...role,
    onCommand(n, command, ctx) {
      const isMaintenance = CHORD_MAINTENANCE_PROCEDURES.some((verb) => verb === command.do)
      role.onCommand(n, command, markContextAsAwaitedIf(isMaintenance, ctx))
    },
    onMessage: (n, message, from, ctx) =>
      role.onMessage(n, message, from, markContextAsAwaitedIf(message.isAwaited, ctx)),
    onTimer: (n, timer, ctx) => role.onTimer(n, timer, markContextAsAwaitedIf(timer.isAwaited, ctx)),
  }
}

/** Whether the running handler is part of maintenance that an action started, in a run with periodic maintenance. */
export function isManualMaintenanceContext(ctx: ChordContext): ctx is AwaitedContext {
  return 'original' in ctx
}

/** The same context, marking its messages and timers only if `isAwaited` is true. */
export function markContextAsAwaitedIf(isAwaited: boolean | undefined, ctx: ChordContext): ChordContext {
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
