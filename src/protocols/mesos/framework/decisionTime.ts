import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { MesosContext } from '../facts.ts'
import type { AgentResources } from '../resources.ts'
import type { FrameworkState, FrameworkTask, ReceivedOffer } from '../state.ts'
import { jobNameOfTask, planTaskLaunches } from './placement.ts'

/** Returns the jobs that would launch a task on these resources and have not been planned yet. */
function unplannedJobsFor(f: FrameworkState, parts: readonly AgentResources[]): string[] {
  const jobs = new Set(
    planTaskLaunches(f, parts).launches.map(({ task }) => jobNameOfTask(f.tasks[task] as FrameworkTask)),
  )
  return [...jobs].filter((job) => f.thinking?.planned?.includes(job) !== true)
}

/**
 * Returns how long the scheduler needs to decide on an offer: a constant time per job, plus a time for each waiting
 * task of those jobs (Schwarzkopf et al., EuroSys 2013, section 4). An offer that fits no task takes no time.
 */
export function decisionTimeForOffer(f: FrameworkState, parts: readonly AgentResources[]): Microseconds {
  if (f.thinking === undefined) return 0
  const { decision_us, perTask_us } = f.thinking
  const jobs = unplannedJobsFor(f, parts)
  const tasks = f.queue.filter((task) => jobs.includes(jobNameOfTask(f.tasks[task] as FrameworkTask)))
  return decision_us * jobs.length + perTask_us * tasks.length
}

/**
 * Remembers that these jobs have been planned, so that they take no decision time on later offers. This applies only to
 * static partitioning, where no other framework can take the resources in the plan.
 */
export function markJobsPlanned(f: FrameworkState, parts: readonly AgentResources[]): void {
  if (f.thinking?.planned !== undefined) f.thinking.planned.push(...unplannedJobsFor(f, parts))
}

/** Starts the decision timer for the oldest offer. Later offers wait until that offer has been answered. */
export function startOfferDecision(f: FrameworkState, ctx: MesosContext): void {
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
  ctx: MesosContext,
): void {
  const interrupted = f.offers.find((offer) => offer.thought !== undefined && shouldDiscard(offer))
  if (interrupted?.thought !== undefined) ctx.cancelTimer(interrupted.thought)
  f.offers = f.offers.filter((offer) => !shouldDiscard(offer))
  if (interrupted !== undefined) startOfferDecision(f, ctx)
}
