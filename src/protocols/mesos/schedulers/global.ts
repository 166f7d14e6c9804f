import { type MesosHandlerContext, reportIgnoredMessage } from '../facts.ts'
import { onResourcesOrDemandChanged } from '../master/allocation.ts'
import { isFrameworkActive, openOffersTo } from '../master/allocationState.ts'
import type { MesosTaskSpec } from '../scenario/specs.ts'
import type { FrameworkState, MesosMasterState } from '../state.ts'
import { qualifiedTaskId } from './assign.ts'
import type { GlobalSchedulerState } from './state.ts'

// A monolithic scheduler (Schwarzkopf et al., EuroSys 2013, section 3.1): it has one queue and plans one job at a time.

/**
 * Replaces a framework's entries in the global queue with its current waiting tasks. A repeated message has no effect.
 */
export function onTasksSentToGlobalScheduler(
  m: MesosMasterState,
  scheduler: GlobalSchedulerState,
  framework: string,
  tasks: readonly MesosTaskSpec[],
  ctx: MesosHandlerContext,
): void {
  if (!isFrameworkActive(m, framework)) return reportIgnoredMessage(framework, 'unregistered', ctx)
  const own = new Map(
    scheduler.waiting.filter((item) => item.framework === framework).map((item) => [item.name, item.decided]),
  )
  const assigned = assignedTo(m, framework)
  const listed = tasks.filter(({ name }) => !assigned.has(name))
  const fresh = listed.filter(({ name }) => !own.has(name))
  scheduler.waiting = [
    ...scheduler.waiting.filter((item) => item.framework !== framework),
    ...listed.map((task) => ({
      ...task,
      prefers: [...task.prefers],
      framework,
      decided: own.get(task.name) ?? scheduler.thinking === undefined,
    })),
  ]
  ctx.note?.({ kind: 'tasksQueuedGlobally', framework, count: fresh.length })
  if (fresh.length === 0) return
  startNextDecision(scheduler, ctx)
  onResourcesOrDemandChanged(m, ctx)
}

/** Returns the tasks that the framework has been told to launch in offers that it has not answered yet. */
function assignedTo(m: MesosMasterState, framework: string): Set<string> {
  return new Set(openOffersTo(m, framework).flatMap(({ tasks = [] }) => tasks.map(({ task }) => task)))
}

/** Returns whether the global scheduler has received every task in the framework's queue. */
export function areAllTasksKnownToGlobalScheduler(
  m: MesosMasterState,
  { waiting }: GlobalSchedulerState,
  framework: string,
  { queue }: FrameworkState,
): boolean {
  const known = assignedTo(m, framework)
  for (const one of waiting) if (one.framework === framework) known.add(one.name)
  return queue.every((name) => known.has(name))
}

/** Starts the decision timer for the next job, unless the scheduler is still busy with another job. */
function startNextDecision(scheduler: GlobalSchedulerState, ctx: MesosHandlerContext): void {
  const next = scheduler.waiting.find(({ decided }) => !decided)
  if (scheduler.busy || next === undefined || scheduler.thinking === undefined) return
  const { decision_us, perTask_us } = scheduler.thinking
  const tasks = scheduler.waiting
    .filter(({ framework, job, decided }) => !decided && framework === next.framework && job === next.job)
    .map(({ framework, name }) => qualifiedTaskId(framework, name))
  scheduler.busy = true
  ctx.setTimer({ kind: 'decided', tasks }, decision_us + perTask_us * tasks.length, 'foreground')
}

export function onGlobalSchedulerDecided(
  m: MesosMasterState,
  scheduler: GlobalSchedulerState,
  tasks: readonly string[],
  ctx: MesosHandlerContext,
): void {
  scheduler.busy = false
  for (const one of scheduler.waiting) if (tasks.includes(qualifiedTaskId(one.framework, one.name))) one.decided = true
  ctx.note?.({ kind: 'jobPlanned', tasks })
  startNextDecision(scheduler, ctx)
  onResourcesOrDemandChanged(m, ctx)
}
