import { changedValueInSentence, nodeInSentence, type Sentence, say } from '../../../engine/kernel/role.ts'
import { forReading } from '../../../engine/record/draft.ts'
import { formatMesosTask, formatShortList, formatTaskLaunches, type MesosContext } from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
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
  ctx: MesosContext,
): TaskLaunch {
  const task = f.tasks[name] as FrameworkTask
  task.state = 'staging'
  task.agent = agent
  task.offer = offer
  task.attempt++
  removeTaskFromQueue(f, name)
  const { job, attempt, duration_us } = task
  return { framework: String(ctx.self), task: name, job, attempt, agent, ...copyResources(task), duration_us }
}

/** Leaves the queue untouched if the task is not in it, so that a recording need not store the queue again. */
export function removeTaskFromQueue(f: FrameworkState, name: string): void {
  const queue = forReading(f.queue)
  const position = queue.indexOf(name)
  if (position < 0) return
  // Native copying is much faster than `filter`, which is needed only if the task is queued twice.
  f.queue = queue.includes(name, position + 1)
    ? queue.filter((item) => item !== name)
    : queue.slice(0, position).concat(queue.slice(position + 1))
}

/** Narrates the launches. `willSuppress` means that the framework suppresses offers later in the same step. */
export function narrateTaskLaunches(
  launches: readonly { readonly task: string; readonly agent: string }[],
  willSuppress: boolean,
  ctx: MesosContext,
  scheduler?: FrameworkState['scheduler'],
): void {
  const list =
    launches.length > 2
      ? `${launches.length} tasks on ${formatShortList([...new Set(launches.map(({ agent }) => agent))])}`
      : launches.map(({ task, agent }) => `${formatMesosTask(task)} on ${agent}`).join(' and ')
  const value = formatTaskLaunches(launches)
  ctx.explain?.({ line: 'offer.pick', value })
  ctx.announce?.({
    line: 'offer.reply',
    value,
    says: say`Framework ${nodeInSentence(ctx.self)} places ${changedValueInSentence(list)}`,
    sends: describeAccept(launches.length === 1 ? 'the task' : 'the tasks', willSuppress, scheduler),
    milestone: mesosMilestones.accept(ctx.self),
  })
}

function describeAccept(what: string, willSuppress: boolean, scheduler: FrameworkState['scheduler']): Sentence {
  if (scheduler === undefined)
    return willSuppress
      ? say`accepts these resources, declines the rest`
      : say`accepts these resources and declines the rest of the offer`
  return scheduler === 'sharedState' ? say`tries to commit ${what} to the shared state` : say`launches ${what}`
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
export function suppressOffers(f: FrameworkState, ctx: MesosContext): void {
  if (f.suppressed) return
  f.suppressed = true
  ctx.send(f.master, { kind: 'suppress', wishes: ++f.wishes })
  const sends =
    f.scheduler === undefined
      ? say`asks the master to stop sending offers`
      : say`tells the master that its queue is empty`
  ctx.explain?.({ line: 'offer.suppress', sends })
}

/** Sends all waiting tasks to the global scheduler. Does nothing in other architectures. */
export function submitToGlobalScheduler(f: FrameworkState, ctx: MesosContext): void {
  if (f.scheduler !== 'global') return
  const tasks = f.queue.map((name) => {
    const { job, duration_us, prefers, ...task } = f.tasks[name] as FrameworkTask
    return { name, job, duration_us, prefers: [...prefers], ...copyResources(task) }
  })
  ctx.send(f.master, { kind: 'handOver', tasks })
}

/** Called when tasks have been queued. Resumes offers if the framework has suppressed them. */
export function reviveOffersIfSuppressed(f: FrameworkState, ctx: MesosContext): void {
  submitToGlobalScheduler(f, ctx)
  if (!f.suppressed) return
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', sends: describeRevive(f) })
}

/** Requests offers again and narrates the reason. The master then clears the framework's filters. */
export function reviveOffers(f: FrameworkState, says: Sentence, ctx: MesosContext): void {
  submitToGlobalScheduler(f, ctx)
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', says, sends: describeRevive(f) })
}

const describeRevive = ({ scheduler }: FrameworkState) =>
  scheduler === undefined ? say`asks the master for offers (revive)` : say`tells the master that it has waiting tasks`
