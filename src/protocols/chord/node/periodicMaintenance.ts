import { millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordState } from '../messages.ts'
import type { ChordSettings, MaintenanceInterval, PeriodicChordProcedure } from '../settings.ts'

/** All nodes share these timer objects to save memory, because a ring may have a million nodes. */
const TIMERS = {
  stabilize: Object.freeze({ kind: 'stabilize' }),
  fixFingers: Object.freeze({ kind: 'fixFingers' }),
  checkPredecessor: Object.freeze({ kind: 'checkPredecessor' }),
} as const

/** Manages the timers that repeat each maintenance procedure (the scenario's `config.maintenance`). */
export function createMaintenanceScheduler({ periods }: ChordSettings) {
  const kinds = typedObjectKeys(TIMERS).filter((kind) => periods?.[kind] !== undefined)

  return {
    /** Starts each timer at a random point of its period, so that nodes that start together do not run in lockstep. */
    start(n: ChordState, ctx: ChordContext): void {
      if (kinds.length === 0 || n.periodic) return
      n.periodic = true
      for (const kind of kinds) {
        const interval = periods?.[kind] as MaintenanceInterval
        const period_ms = typeof interval === 'number' ? interval : interval.max
        ctx.setTimer(TIMERS[kind], millisecondsToMicroseconds(1 + ctx.choose(Math.ceil(period_ms))), 'background')
      }
      ctx.note?.({ kind: 'timersStarted' })
    },

    reschedule(kind: PeriodicChordProcedure, ctx: ChordContext): void {
      const interval = periods?.[kind] as MaintenanceInterval
      const delay_ms =
        typeof interval === 'number' ? interval : interval.min + ctx.choose(Math.floor(interval.max - interval.min) + 1)
      ctx.setTimer(TIMERS[kind], millisecondsToMicroseconds(delay_ms), 'background')
    },
  }
}
