import { changeSegment, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import { besideLine, formatTask, type MesosContext, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { amounts } from '../resources.ts'
import { type FrameworkState, type Launch, MAX_ATTEMPTS, type Task } from '../state.ts'

/** Marks a waiting task as staging, removes it from the queue, and returns its launch request. */
export function launch(f: FrameworkState, name: string, agent: string, offer: number, ctx: MesosContext): Launch {
  const task = f.tasks[name] as Task
  task.state = 'staging'
  task.agent = agent
  task.offer = offer
  task.attempt++
  f.queue = f.queue.filter((one) => one !== name)
  const { job, attempt, duration_us } = task
  return { framework: String(ctx.self), task: name, job, attempt, agent, ...amounts(task), duration_us }
}

/** Narrates the launches. `willSuppress` means that the framework suppresses offers later in the same step. */
export function explainLaunches(
  launches: readonly { readonly task: string; readonly agent: string }[],
  isLast: boolean,
  ctx: MesosContext,
  scheduler?: FrameworkState['scheduler'],
): void {
  const list =
    launches.length > 2
      ? `${launches.length} tasks on ${shortList([...new Set(launches.map(({ agent }) => agent))])}`
      : launches.map(({ task, agent }) => `${formatTask(task)} on ${agent}`).join(' and ')
  const value = besideLine(launches)
  ctx.explain?.({ line: 'offer.pick', value })
  ctx.announce?.({
    line: 'offer.reply',
    value,
    says: say`Framework ${nodeSegment(ctx.self)} places ${changeSegment(list)}`,
    sends: sendsWords(launches.length === 1 ? 'the task' : 'the tasks', isLast, scheduler),
    milestone: milestones.accept(ctx.self),
  })
}

function sendsWords(what: string, isLast: boolean, scheduler: FrameworkState['scheduler']): Sentence {
  if (scheduler === undefined)
    return isLast
      ? say`accepts these resources, declines the rest`
      : say`accepts these resources and declines the rest of the offer`
  return scheduler === 'sharedState' ? say`tries to commit ${what} to the shared state` : say`launches ${what}`
}

/**
 * Puts a lost task back at the front of the queue. Returns false, and marks the task as failed, if it has used all its
 * attempts.
 */
export function requeue(f: FrameworkState, name: string): boolean {
  const task = f.tasks[name] as Task
  task.state = task.attempt < MAX_ATTEMPTS ? 'waiting' : 'failed'
  if (task.state === 'waiting') f.queue.unshift(name)
  return task.state === 'waiting'
}

/**
 * Returns whether the queue is empty and the framework is configured to suppress offers. Early Mesos schedulers did not
 * suppress offers and kept declining them instead.
 */
export const isIdle = ({ queue, suppresses }: FrameworkState): boolean => queue.length === 0 && suppresses

/** Asks the master to stop sending offers, so that other frameworks get the resources immediately. */
export function suppress(f: FrameworkState, ctx: MesosContext): void {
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
export function handOver(f: FrameworkState, ctx: MesosContext): void {
  if (f.scheduler !== 'global') return
  const tasks = f.queue.map((name) => {
    const { job, duration_us, prefers, ...task } = f.tasks[name] as Task
    return { name, job, duration_us, prefers: [...prefers], ...amounts(task) }
  })
  ctx.send(f.master, { kind: 'handOver', tasks })
}

/** Called when tasks have been queued. Resumes offers if the framework has suppressed them. */
export function wantOffers(f: FrameworkState, ctx: MesosContext): void {
  handOver(f, ctx)
  if (!f.suppressed) return
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', sends: askWords(f) })
}

/** Requests offers again and narrates the reason. The master then clears the framework's filters. */
export function askAgain(f: FrameworkState, says: Sentence, ctx: MesosContext): void {
  handOver(f, ctx)
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', says, sends: askWords(f) })
}

const askWords = ({ scheduler }: FrameworkState) =>
  scheduler === undefined ? say`asks the master for offers (revive)` : say`tells the master that it has waiting tasks`
