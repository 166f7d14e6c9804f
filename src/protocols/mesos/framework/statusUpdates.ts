import type { MesosHandlerContext } from '../facts.ts'
import type { MesosMessageOf, TaskStatusUpdate } from '../messages.ts'
import { type FrameworkState, type FrameworkTask, isTaskActive } from '../state.ts'
import { removeTaskFromQueue, requeueTask, reviveOffersIfSuppressed } from './queue.ts'

/** `f.statusUpdate(task)`: updates the framework's record of a task that it launched. */
export function onStatusUpdateAtFramework(
  f: FrameworkState,
  { update, agent, session }: MesosMessageOf<'statusUpdate'>,
  requeues: boolean,
  ctx: MesosHandlerContext,
): void {
  const task = f.tasks[update.task]
  const isNew = task !== undefined && task.attempt === update.attempt && isNewStatus(task, update)
  if (isNew) applyStatusUpdate(f, task, update, requeues, ctx)
  else ctx.note?.({ kind: 'oldStatusIgnored', update, agent })
  // An agent repeats the update about a task's end until the framework acknowledges it. The update "running" and
  // updates that the master created (`session` is null) need no acknowledgment.
  if (update.state === 'running' || session === null) return
  ctx.send(f.master, { kind: 'acknowledge', session, agent, update })
}

/** Returns whether the update changes the state that the framework has recorded for the task. */
function isNewStatus(task: FrameworkTask, { state }: TaskStatusUpdate): boolean {
  if (state === 'running') return task.state === 'staging'
  if (state === 'finished') return task.state !== 'finished'
  return isTaskActive(task)
}

function applyStatusUpdate(
  f: FrameworkState,
  task: FrameworkTask,
  update: TaskStatusUpdate,
  requeues: boolean,
  ctx: MesosHandlerContext,
): void {
  const name = update.task
  const agent = task.agent as string
  if (update.state !== 'lost') {
    task.state = update.state
    if (update.state !== 'running') removeTaskFromQueue(f, name)
    ctx.note?.({ kind: 'statusRecorded', update, agent, job: task.job })
  } else if (!requeues) task.state = 'failed'
  else if (requeueTask(f, name)) {
    ctx.note?.({ kind: 'taskRequeued', task: name, agent })
    reviveOffersIfSuppressed(f, ctx)
  } else ctx.note?.({ kind: 'taskAbandoned', task: name })
}
