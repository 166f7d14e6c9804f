// The master goes on pinging its workers after a job. These pings have their own timer and are background messages, so
// that they keep neither a run nor the model checker going.
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isJobRunning } from '../cluster.ts'
import type { MapReduceContext, MapReduceSettings } from '../settings.ts'
import type { MapReduceJob, MapReduceMasterState, TrackedWorker } from '../state.ts'

export function stopIdlePings(m: MapReduceMasterState, ctx: MapReduceContext): void {
  if (m.idleTimer === undefined) return
  ctx.cancelTimer(m.idleTimer)
  delete m.idleTimer
}

/** On Mesos, the workers belong to the job, so the master does not watch them afterward. */
export function scheduleIdlePings(
  m: MapReduceMasterState,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
  delay_us: Microseconds = settings.heartbeat_us,
): void {
  stopIdlePings(m, ctx)
  if (settings.placesTasks) m.idleTimer = ctx.setTimer({ kind: 'idleTick' }, delay_us, 'background')
}

/**
 * Starts the pings once the client has had time to confirm the job's end. An earlier timer would change the numbers of
 * the job's last messages, which links and files store.
 */
export function startIdlePings(
  m: MapReduceMasterState,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
  delay_us?: Microseconds,
): void {
  if (m.idleTimer === undefined && !isJobRunning({ master: m })) scheduleIdlePings(m, settings, ctx, delay_us)
}

/** Returns the number of ticks after which the master marks a worker dead, unless a heartbeat arrives first. */
export const countTicksUntilTimeout = ({ heard }: TrackedWorker, { tick }: MapReduceJob, patience: number): number =>
  heard + patience + 1 - tick
