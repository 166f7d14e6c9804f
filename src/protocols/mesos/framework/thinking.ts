import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { MesosContext } from '../messages.ts'
import type { Part } from '../resources.ts'
import type { FrameworkState, ReceivedOffer, Task } from '../state.ts'
import { jobOf, plan } from './placement.ts'

/** The jobs of which a task would run there, without those that are planned already. */
function jobsFor(f: FrameworkState, parts: readonly Part[]): string[] {
  const jobs = new Set(plan(f, parts).launches.map(({ task }) => jobOf(f.tasks[task] as Task)))
  return [...jobs].filter((job) => f.thinking?.planned?.includes(job) !== true)
}

/**
 * How long the scheduler thinks about an offer: for each job that it tries a constant, and more for each of its tasks
 * that wait (Schwarzkopf et al., EuroSys 2013, section 4). What is of no use is seen at a glance.
 */
export function thinkingTime(f: FrameworkState, parts: readonly Part[]): Microseconds {
  if (f.thinking === undefined) return 0
  const { decision_us, perTask_us } = f.thinking
  const jobs = jobsFor(f, parts)
  const tasks = f.queue.filter((task) => jobs.includes(jobOf(f.tasks[task] as Task)))
  return decision_us * jobs.length + perTask_us * tasks.length
}

/** On agents of its own, what it has planned for the jobs that wait holds for good. */
export function planned(f: FrameworkState, parts: readonly Part[]): void {
  if (f.thinking?.planned !== undefined) f.thinking.planned.push(...jobsFor(f, parts))
}

/** Begins to think about the first offer that it holds: the next one waits until that is answered. */
export function think(f: FrameworkState, ctx: MesosContext): void {
  const [first] = f.offers
  if (first === undefined || f.policy === 'manual') return
  first.thought = ctx.setTimer({ kind: 'thought', offer: first.id }, thinkingTime(f, first.parts), 'foreground')
}

/** Offers are void: what it thought about one of them is in vain, and it turns to the next. */
export function forgetOffers(f: FrameworkState, isVoid: (offer: ReceivedOffer) => boolean, ctx: MesosContext): void {
  const interrupted = f.offers.find((offer) => offer.thought !== undefined && isVoid(offer))
  if (interrupted?.thought !== undefined) ctx.cancelTimer(interrupted.thought)
  f.offers = f.offers.filter((offer) => !isVoid(offer))
  if (interrupted !== undefined) think(f, ctx)
}
