import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { MesosContext } from '../messages.ts'
import type { Part } from '../resources.ts'
import type { FrameworkState, ReceivedOffer, Task } from '../state.ts'
import { jobOf, plan } from './placement.ts'

/** Returns the jobs that would launch a task on these resources and have not been planned yet. */
function jobsFor(f: FrameworkState, parts: readonly Part[]): string[] {
  const jobs = new Set(plan(f, parts).launches.map(({ task }) => jobOf(f.tasks[task] as Task)))
  return [...jobs].filter((job) => f.thinking?.planned?.includes(job) !== true)
}

/**
 * Returns how long the scheduler needs to decide on an offer: a constant time per job, plus a time for each waiting
 * task of those jobs (Schwarzkopf et al., EuroSys 2013, section 4). An offer that fits no task takes no time.
 */
export function thinkingTime(f: FrameworkState, parts: readonly Part[]): Microseconds {
  if (f.thinking === undefined) return 0
  const { decision_us, perTask_us } = f.thinking
  const jobs = jobsFor(f, parts)
  const tasks = f.queue.filter((task) => jobs.includes(jobOf(f.tasks[task] as Task)))
  return decision_us * jobs.length + perTask_us * tasks.length
}

/**
 * Marks jobs as planned, so that they take no more decision time. Applies only to static partitioning, where no other
 * framework can invalidate a plan.
 */
export function planned(f: FrameworkState, parts: readonly Part[]): void {
  if (f.thinking?.planned !== undefined) f.thinking.planned.push(...jobsFor(f, parts))
}

/** Starts the decision timer for the oldest offer. Later offers wait until that offer has been answered. */
export function think(f: FrameworkState, ctx: MesosContext): void {
  const [first] = f.offers
  if (first === undefined || f.policy === 'manual') return
  first.thought = ctx.setTimer({ kind: 'thought', offer: first.id }, thinkingTime(f, first.parts), 'foreground')
}

/**
 * Discards the matching offers. If the scheduler was deciding on one of them, it cancels that decision and starts on
 * the next offer.
 */
export function forgetOffers(f: FrameworkState, isVoid: (offer: ReceivedOffer) => boolean, ctx: MesosContext): void {
  const interrupted = f.offers.find((offer) => offer.thought !== undefined && isVoid(offer))
  if (interrupted?.thought !== undefined) ctx.cancelTimer(interrupted.thought)
  f.offers = f.offers.filter((offer) => !isVoid(offer))
  if (interrupted !== undefined) think(f, ctx)
}
