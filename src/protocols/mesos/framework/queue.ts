import { change, node, type Sentence, say } from '../../../engine/kernel/role.ts'
import { besideLine, formatTask, type MesosContext, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { amounts } from '../resources.ts'
import { type FrameworkState, type Launch, MAX_ATTEMPTS, type Task } from '../state.ts'

/** Marks a waiting task as launched and says how it is to run. */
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

/** `isLast`: it says next that it wants no more offers. */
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
    says: say`Framework ${node(ctx.self)} places ${change(list)}`,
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

/** Puts a task that did not get to its end back at the head of the queue; false when it has failed too often. */
export function requeue(f: FrameworkState, name: string): boolean {
  const task = f.tasks[name] as Task
  task.state = task.attempt < MAX_ATTEMPTS ? 'waiting' : 'failed'
  if (task.state === 'waiting') f.queue.unshift(name)
  return task.state === 'waiting'
}

/** Whether it has no use for offers and says so. Early schedulers did not, and went on refusing. */
export const isIdle = ({ queue, suppresses }: FrameworkState): boolean => queue.length === 0 && suppresses

/** A framework without tasks that wait asks for no more offers, so that others get them at once. */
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

/** Tells a global scheduler all tasks that wait. */
export function handOver(f: FrameworkState, ctx: MesosContext): void {
  if (f.scheduler !== 'global') return
  const tasks = f.queue.map((name) => {
    const { job, duration_us, prefers, ...task } = f.tasks[name] as Task
    return { name, job, duration_us, prefers: [...prefers], ...amounts(task) }
  })
  ctx.send(f.master, { kind: 'handOver', tasks })
}

/** Asks for offers again, when something waits for them. */
export function wantOffers(f: FrameworkState, ctx: MesosContext): void {
  handOver(f, ctx)
  if (!f.suppressed) return
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', sends: askWords(f) })
}

/** Asks for offers again, and says why. The master forgets what the framework declined. */
export function askAgain(f: FrameworkState, says: Sentence, ctx: MesosContext): void {
  handOver(f, ctx)
  f.suppressed = false
  ctx.send(f.master, { kind: 'revive', wishes: ++f.wishes })
  ctx.explain?.({ line: 'submit.revive', says, sends: askWords(f) })
}

const askWords = ({ scheduler }: FrameworkState) =>
  scheduler === undefined ? say`asks the master for offers (revive)` : say`tells the master that it has waiting tasks`
