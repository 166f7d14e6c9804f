import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { MesosHandlerContext } from '../facts.ts'
import type { OfferedResourceList } from '../resources.ts'
import type { FrameworkState, ReceivedOffer } from '../state.ts'
import { jobOfTask, planTaskLaunches } from './placement.ts'

/** Returns the jobs that would launch a task on these resources and have not been planned yet. */
function unplannedJobsFor(f: FrameworkState, parts: OfferedResourceList): string[] {
  const jobs = new Set(planTaskLaunches(f, parts).launches.map(({ task }) => jobOfTask(f, task)))
  return [...jobs].filter((job) => f.thinking?.planned?.includes(job) !== true)
}

/**
 * Returns how long the scheduler needs to decide on an offer: a constant time per job, plus a time for each waiting
 * task of those jobs (Schwarzkopf et al., EuroSys 2013, section 4). An offer that fits no task takes no time.
 */
export function decisionTimeForOffer(f: FrameworkState, parts: OfferedResourceList): Microseconds {
  if (f.thinking === undefined) return 0
  const { decision_us, perTask_us } = f.thinking
  const jobs = unplannedJobsFor(f, parts)
  const tasks = f.queue.filter((task) => jobs.includes(jobOfTask(f, task)))
  return decision_us * jobs.length + perTask_us * tasks.length
}

/**
 * Remembers the jobs that the scheduler has planned for the offered resources, so that these jobs need no decision time
 * on later offers. This applies only to static partitioning, where no other framework can take the resources in the
 * plan.
 */
export function exemptJobsFromDecisionTime(f: FrameworkState, parts: OfferedResourceList): void {
  if (f.thinking?.planned !== undefined) f.thinking.planned.push(...unplannedJobsFor(f, parts))
}

/** Starts the decision timer for the oldest offer. Later offers wait until that offer has been answered. */
export function startDecidingOnOldestOffer(f: FrameworkState, ctx: MesosHandlerContext): void {
  const [first] = f.offers
  if (first === undefined || f.policy === 'manual') return
  first.thought = ctx.setTimer({ kind: 'thought', offer: first.id }, decisionTimeForOffer(f, first.parts), 'foreground')
}

/**
 * Discards the matching offers. If the scheduler was deciding on one of them, it cancels that decision and starts on
 * the next offer.
 */
export function discardOffers(
  f: FrameworkState,
  shouldDiscard: (offer: ReceivedOffer) => boolean,
  ctx: MesosHandlerContext,
): void {
  const interrupted = f.offers.find((offer) => offer.thought !== undefined && shouldDiscard(offer))
  if (interrupted?.thought !== undefined) ctx.cancelTimer(interrupted.thought)
  f.offers = f.offers.filter((offer) => !shouldDiscard(offer))
  if (interrupted !== undefined) startDecidingOnOldestOffer(f, ctx)
}
