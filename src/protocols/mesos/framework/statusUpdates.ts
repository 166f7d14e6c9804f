import type { MesosContext } from '../facts.ts'
import type { MesosMessageOf } from '../messages.ts'
import type { FrameworkState, FrameworkTask } from '../state.ts'
import { removeTaskFromQueue, requeueTask, reviveOffersIfSuppressed } from './queue.ts'

type StatusUpdate = MesosMessageOf<'statusUpdate'>

/** `f.statusUpdate(task)`: updates the framework's record of a task that it launched. */
export function onStatusUpdateAtFramework(
  f: FrameworkState,
  message: StatusUpdate,
  requeues: boolean,
  ctx: MesosContext,
): void {
  const { update, agent, session } = message
  const task = f.tasks[update.task]
  const isNew = task !== undefined && task.attempt === update.attempt && isNewStatus(task, update.state)
  if (isNew) applyStatusUpdate(f, task, update, requeues, ctx)
  else ctx.note?.({ kind: 'oldStatusIgnored', update, agent })
  // The agent repeats a terminal update until it is acknowledged (reliable status updates in Mesos). Other updates need
  // no acknowledgment.
  if (update.state === 'running' || session === null) return
  ctx.send(f.master, { kind: 'acknowledge', session, agent, update })
}

/** Returns whether the update changes the state that the framework has recorded for the task. */
function isNewStatus(task: FrameworkTask, state: StatusUpdate['update']['state']): boolean {
  if (state === 'running') return task.state === 'staging'
  if (state === 'finished') return task.state !== 'finished'
  return task.state === 'staging' || task.state === 'running'
}

function applyStatusUpdate(
  f: FrameworkState,
  task: FrameworkTask,
  update: StatusUpdate['update'],
  requeues: boolean,
  ctx: MesosContext,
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
