import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatMesosTask, formatTaskWithJob, type MesosContext, type MesosMessage } from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
import { type FrameworkState, type FrameworkTask, MAX_LAUNCH_ATTEMPTS } from '../state.ts'
import { removeTaskFromQueue, requeueTask, reviveOffersIfSuppressed } from './queue.ts'

type StatusUpdate = Extract<MesosMessage, { kind: 'statusUpdate' }>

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
  else {
    ctx.announce?.({
      says: say`Framework ${nodeInSentence(ctx.self)} ignores a duplicate or outdated status update for ${formatMesosTask(update.task)} on agent ${nodeInSentence(agent)} (${update.state})`,
      routine: true,
    })
  }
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
  const where = nodeInSentence(task.agent as string)
  if (update.state === 'running') {
    task.state = 'running'
    ctx.announce?.({
      line: 'update.state',
      value: 'running',
      says: say`Framework ${nodeInSentence(ctx.self)} learns that ${changedValueInSentence(`${formatMesosTask(name)} has started`)} on agent ${where}`,
      routine: true,
    })
    return
  }
  if (update.state !== 'lost') {
    task.state = update.state
    removeTaskFromQueue(f, name)
    ctx.explain?.({
      line: 'update.state',
      value: update.state,
      says: say`Framework ${nodeInSentence(ctx.self)} learns that ${formatTaskWithJob({ task: formatMesosTask(name), job: task.job })} on agent ${where} ${update.state === 'finished' ? 'has' : 'was'} ${changedValueInSentence(update.state)}`,
      sends: say`acknowledges the status update`,
    })
    return
  }
  if (!requeues) {
    task.state = 'failed'
    return
  }
  if (!requeueTask(f, name)) {
    ctx.explain?.({
      line: 'update.requeue',
      says: say`Framework ${nodeInSentence(ctx.self)} abandons ${changedValueInSentence(formatMesosTask(name))} after ${MAX_LAUNCH_ATTEMPTS} failed attempts`,
    })
    return
  }
  ctx.announce?.({
    line: 'update.requeue',
    value: name,
    says: say`Framework ${nodeInSentence(ctx.self)} learns that ${formatMesosTask(name)} was lost on agent ${where}, so it ${changedValueInSentence('queues the task again')}`,
    milestone: mesosMilestones.loseTask(ctx.self, name),
  })
  reviveOffersIfSuppressed(f, ctx)
}
