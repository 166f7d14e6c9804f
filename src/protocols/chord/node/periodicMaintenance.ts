import { fromMilliseconds } from '../../../engine/kernel/time.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordState } from '../messages.ts'
import type { ChordSettings, MaintenanceInterval } from '../settings.ts'

type Kind = 'stabilize' | 'fixFingers' | 'checkPredecessor'

/** Shared timer objects, because a million nodes may each have a timer. */
const TIMERS = {
  stabilize: Object.freeze({ kind: 'stabilize' }),
  fixFingers: Object.freeze({ kind: 'fixFingers' }),
  checkPredecessor: Object.freeze({ kind: 'checkPredecessor' }),
} as const

/** Manages the timers that repeat each maintenance procedure (the scenario's `config.maintenance`). */
export function createMaintenanceTimers({ periods }: ChordSettings) {
  const kinds = Object.keys(periods ?? {}) as Kind[]

  return {
    /** Starts each timer at a random point of its period, so that nodes that start together do not run in lockstep. */
    start(n: ChordState, ctx: ChordContext): void {
      if (kinds.length === 0 || n.periodic) return
      n.periodic = true
      for (const kind of kinds) {
        const period_ms = longest(periods?.[kind] as MaintenanceInterval)
        ctx.setTimer(TIMERS[kind], fromMilliseconds(1 + ctx.choose(Math.ceil(period_ms))), 'background')
      }
      ctx.note?.({ kind: 'timersStarted' })
    },

    reschedule(kind: Kind, ctx: ChordContext): void {
      ctx.setTimer(
        TIMERS[kind],
        fromMilliseconds(randomInterval(periods?.[kind] as MaintenanceInterval, ctx)),
        'background',
      )
    },
  }
}

function longest(interval: MaintenanceInterval): number {
  return typeof interval === 'number' ? interval : interval.max
}

function randomInterval(interval: MaintenanceInterval, ctx: ChordContext): number {
  if (typeof interval === 'number') return interval
  return interval.min + ctx.choose(Math.floor(interval.max - interval.min) + 1)
}
