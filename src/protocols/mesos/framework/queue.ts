import { unwrapDraftForReading } from '../../../engine/record/draft.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { MesosHandlerContext } from '../facts.ts'
import { copyResources } from '../resources.ts'
import { type FrameworkState, type FrameworkTask, MAX_LAUNCH_ATTEMPTS, type TaskLaunch } from '../state.ts'

/**
 * Marks a waiting task as staging (launched but not yet running), removes it from the queue, and returns its launch
 * request.
 */
export function markTaskLaunched(
  f: FrameworkState,
  name: string,
  agent: string,
  offer: number,
  ctx: MesosHandlerContext,
): TaskLaunch {
  const task = f.tasks[name] as FrameworkTask
  task.state = 'staging'
  task.agent = agent
  task.offer = offer
  task.attempt++
  removeTaskFromQueue(f, name)
  const { job, attempt, prefers, remoteDuration_us } = task
  const isRemote = prefers.length > 0 && !prefers.includes(agent)
  const duration_us = (isRemote && remoteDuration_us) || task.duration_us
  return { framework: String(ctx.self), task: name, job, attempt, agent, ...copyResources(task), duration_us }
}

/**
 * Removes a task from the queue. If the task is not queued, the array is not replaced. This saves memory, because the
 * recording of a run stores every new array.
 */
export function removeTaskFromQueue(f: FrameworkState, name: string): void {
  const queue = unwrapDraftForReading(f.queue)
  const position = queue.indexOf(name)
  if (position < 0) return
  // `slice` and `concat` are much faster than `filter`, so use `filter` only if the task is in the queue twice.
  f.queue = queue.includes(name, position + 1)
    ? withoutItem(queue, name)
    : queue.slice(0, position).concat(queue.slice(position + 1))
}

/**
 * Puts a lost task back at the front of the queue. Returns false, and marks the task as failed, if it has used all its
 * attempts.
 */
export function requeueTask(f: FrameworkState, name: string): boolean {
  const task = f.tasks[name] as FrameworkTask
  task.state = task.attempt < MAX_LAUNCH_ATTEMPTS ? 'waiting' : 'failed'
  if (task.state === 'waiting') f.queue.unshift(name)
  return task.state === 'waiting'
}

/**
 * Returns whether the queue is empty and the framework is configured to suppress offers. Early Mesos schedulers did not
 * suppress offers and kept declining them instead.
 */
export const shouldSuppressOffers = ({ queue, suppresses }: FrameworkState): boolean => queue.length === 0 && suppresses

/** Asks the master to stop sending offers, so that other frameworks get the resources immediately. */
export function suppressOffers(f: FrameworkState, ctx: MesosHandlerContext): void {
  if (f.suppressed) return
  f.suppressed = true
  ctx.send(f.master, { kind: 'suppress', wishes: ++f.wishes })
  ctx.note?.({ kind: 'suppressSent', scheduler: f.scheduler })
}

/** Sends all waiting tasks to the global scheduler. Does nothing in other architectures. */
export function submitToGlobalScheduler(f: FrameworkState, ctx: MesosHandlerContext): void {
  if (f.scheduler !== 'global') return
  const tasks = f.queue.map((name) => {
    const { job, duration_us, prefers, ...task } = f.tasks[name] as FrameworkTask
    return { name, job, duration_us, prefers: [...prefers], ...copyResources(task) }
  })
  ctx.send(f.master, { kind: 'handOver', tasks })
}

/** Called when tasks have been queued. Resumes offers if the framework has suppressed them. */
export function reviveOffersIfSuppressed(f: FrameworkState, ctx: MesosHandlerContext): void {
  if (f.suppressed) reviveOffers(f, ctx)
  else submitToGlobalScheduler(f, ctx)
}

/** Requests offers again. The master then clears the framework's filters. */
export function reviveOffers(f: FrameworkState, ctx: MesosHandlerContext): void {
  submitToGlobalScheduler(f, ctx)
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.note?.({ kind: 'reviveSent', scheduler: f.scheduler })
}
