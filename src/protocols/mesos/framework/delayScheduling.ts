import { cancelTimerIfSet, type MesosHandlerContext } from '../facts.ts'
import type { FrameworkState } from '../state.ts'
import { jobOfTask, type TaskLaunchPlan } from './placement.ts'
import { reviveOffers } from './queue.ts'

// Delay scheduling (Zaharia et al., EuroSys 2010): for a limited time, a job refuses agents that do not store its
// input. After that time, the job accepts any agent. The wait starts again once the job launches a task on an agent
// that stores the input.

/** Returns whether a task of the framework is waiting for an agent that stores its input. */
export const isWaitingForLocality = (f: FrameworkState): boolean =>
  Object.values(f.waits).some(({ timer }) => timer !== null) &&
  f.queue.some((name) => (f.waits[jobOfTask(f, name)]?.timer ?? null) !== null)

/**
 * Resets the wait of each job that launched a local task, and starts the wait of each job that refused a remote agent.
 */
export function updateDelaySchedulingTimers(
  f: FrameworkState,
  { launches, waiting }: TaskLaunchPlan,
  ctx: MesosHandlerContext,
): void {
  const jobsOf = (names: readonly string[]) => new Set(names.map((name) => jobOfTask(f, name)))
  for (const job of jobsOf(launches.filter(({ isLocal }) => isLocal).map(({ task }) => task))) {
    cancelTimerIfSet(f.waits[job]?.timer, ctx)
    delete f.waits[job]
  }
  for (const job of jobsOf(waiting)) {
    f.waits[job] ??= { timer: ctx.setTimer({ kind: 'patience', job }, f.wait_us, 'background') }
  }
}

/** Lets a job run on any agent, because its maximum wait for data locality has elapsed. */
export function onLocalityWaitExpired(f: FrameworkState, job: string, ctx: MesosHandlerContext): void {
  const late = f.queue.filter((name) => jobOfTask(f, name) === job)
  ctx.note?.({ kind: 'localityWaitEnded', tasks: late, wait_us: f.wait_us })
  if (late.length === 0) delete f.waits[job]
  else {
    f.waits[job] = { timer: null }
    reviveOffers(f, ctx)
  }
}
