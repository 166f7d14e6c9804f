import { mapRecordValues } from '../collections.ts'
import { cancelTimerIfSet, type MesosHandlerContext, type MesosRole } from './facts.ts'
import type { MesosMessageOf, TaskStatusUpdate } from './messages.ts'
import { copyResources } from './resources.ts'
import {
  type AgentState,
  findTaskAttempt,
  findTaskRunningOnAgent,
  isSameAttempt,
  MAX_JOINS_PER_AGENT,
  MAX_MESOS_SEND_ATTEMPTS,
  type MesosTaskAttempt,
  type TaskRunningOnAgent,
  type TerminalTaskState,
  toTaskLaunch,
} from './state.ts'

/**
 * A Mesos agent (called a slave in the lecture). It offers its resources through the master, starts executors for
 * frameworks, runs their tasks, and reports the tasks' status (CS162 slides 58 to 60; NSDI 2011, section 3.1).
 */
export const mesosAgentRole: MesosRole<AgentState> = {
  onCommand(a, command, ctx) {
    if (command.do === 'start') beginSession(a, ctx)
    if (command.do === 'followLeader') followNewLeader(a, command.master, command.epoch, ctx)
    if (command.do === 'finish') finishTask(a, findTaskRunningOnAgent(a, command), ctx)
  },

  onMessage(a, message, from, ctx) {
    if (message.kind === 'newMaster') return followNewLeader(a, String(from), message.epoch, ctx)
    if (from !== a.master) return ctx.note?.({ kind: 'otherMasterIgnored', role: 'agent', leader: a.master })
    switch (message.kind) {
      case 'agentRegistered':
        return onRegistered(a, message.session, ctx)
      case 'runTask':
        return runTask(a, message, ctx)
      case 'acknowledge':
        return onAcknowledged(a, message.update, message.session, ctx)
      case 'shutdownFramework':
        return shutdownFramework(a, message.framework, ctx)
      case 'shutdownAgent':
        return shutdown(a, message, ctx)
    }
  },

  onTimer(a, timer, ctx) {
    if (timer.kind === 'report') {
      a.reporting = false
      return a.registered ? sendReport(a, ctx) : register(a, ctx)
    }
    if (timer.kind === 'taskEnds') finishTask(a, findTaskAttempt(a.tasks, timer), ctx)
  },

  /** After a restart, the agent's tasks are gone. The master infers this from the new session number. */
  onRecover(a, ctx) {
    a.reporting = false
    beginSession(a, ctx)
  },
}

/**
 * Drops all tasks and executors, then registers with the master under a new session number.
 *
 * @param wasDropped Whether the agent starts again because the master has marked it dead.
 */
function beginSession(a: AgentState, ctx: MesosHandlerContext, wasDropped = false): void {
  for (const task of a.tasks) {
    cancelTimerIfSet(task.timer, ctx)
    ctx.reply(task.operation, { state: 'lost' })
  }
  a.session++
  a.registered = false
  a.tries = 0
  a.executors = {}
  a.tasks = []
  a.updates = []
  a.started = {}
  register(a, ctx, wasDropped)
}

function register(a: AgentState, ctx: MesosHandlerContext, wasDropped = false): void {
  a.tries++
  if (a.tries < MAX_MESOS_SEND_ATTEMPTS) scheduleReport(a, ctx)
  ctx.send(a.master, {
    kind: 'registerAgent',
    session: a.session,
    total: { ...a.total },
    rack: a.rack,
    tasks: a.tasks.map((task) => toTaskLaunch(task, String(ctx.self))),
    executors: mapRecordValues(a.executors, (info) => ({ ...info })),
  })
  ctx.note?.({ kind: 'agentRegistering', total: { ...a.total }, taskCount: a.tasks.length, wasDropped })
}

/** Registers with a new or restarted leader, which learns the running tasks from the agents. */
function followNewLeader(a: AgentState, master: string, epoch: number, ctx: MesosHandlerContext): void {
  if (epoch < a.epoch || (epoch === a.epoch && a.registered)) return
  a.master = master
  a.epoch = epoch
  a.registered = false
  a.tries = 0
  register(a, ctx)
}

function onRegistered(a: AgentState, session: number, ctx: MesosHandlerContext): void {
  if (session === a.session) {
    a.registered = true
    scheduleReport(a, ctx)
  }
  ctx.note?.({ kind: 'registrationConfirmed', role: 'agent' })
}

function scheduleReport(a: AgentState, ctx: MesosHandlerContext): void {
  if (a.reporting) return
  a.reporting = true
  ctx.setTimer({ kind: 'report' }, a.report_us, 'background')
}

/** `agent.report()`: sends the agent's periodic status report to the master (CS162 slide 60). */
function sendReport(a: AgentState, ctx: MesosHandlerContext): void {
  scheduleReport(a, ctx)
  for (const update of a.updates) update.sent++
  ctx.send(a.master, {
    kind: 'report',
    session: a.session,
    tasks: a.tasks.map(attemptOf),
    updates: a.updates.map(({ state, ...update }) => ({ ...attemptOf(update), state })),
  })
  ctx.note?.({ kind: 'reportSent', taskCount: a.tasks.length })
}

/**
 * `agent.runTask(task)`: runs a task in its framework's executor. The framework's first task starts the executor (CS162
 * slide 49).
 */
function runTask(a: AgentState, { launch, session, info }: MesosMessageOf<'runTask'>, ctx: MesosHandlerContext): void {
  const { framework, task, job, attempt, duration_us } = launch
  if (session !== a.session || (a.started[framework]?.[task] ?? 0) >= attempt)
    return ctx.note?.({ kind: 'oldLaunchIgnored', launch })
  const isNewExecutor = a.executors[framework] === undefined
  a.executors[framework] = { ...info }
  a.started[framework] ??= {}
  a.started[framework][task] = attempt
  const operation = ctx.begin({
    of: 'task',
    agent: ctx.self,
    session,
    framework,
    task,
    attempt,
    ...copyResources(launch),
  })
  const timer =
    duration_us === null
      ? null
      : ctx.setTimer({ kind: 'taskEnds', framework, task, attempt }, duration_us, 'background')
  a.tasks.push({ framework, task, job, attempt, ...copyResources(launch), duration_us, operation, timer })
  sendStatusUpdate(a, { framework, task, attempt, state: 'running' }, ctx)
  ctx.note?.({ kind: 'taskStarted', launch, isNewExecutor })
}

/**
 * Finishes a task. The agent frees the task's resources immediately. The master frees them only when it receives the
 * status update.
 */
function finishTask(a: AgentState, task: TaskRunningOnAgent | undefined, ctx: MesosHandlerContext): void {
  if (task === undefined) return
  endTask(a, task, 'finished', ctx)
  ctx.note?.({ kind: 'taskFinished', launch: toTaskLaunch(task, String(ctx.self)) })
}

function endTask(a: AgentState, task: TaskRunningOnAgent, state: TerminalTaskState, ctx: MesosHandlerContext): void {
  cancelTimerIfSet(task.timer, ctx)
  ctx.reply(task.operation, { state })
  const attempt = attemptOf(task)
  a.tasks = a.tasks.filter((task) => !isSameAttempt(task, attempt))
  a.updates.push({ ...attempt, state, sent: 1 })
  sendStatusUpdate(a, { ...attempt, state }, ctx)
}

function sendStatusUpdate(a: AgentState, update: TaskStatusUpdate, ctx: MesosHandlerContext): void {
  ctx.send(a.master, { kind: 'statusUpdate', session: a.session, agent: String(ctx.self), update })
}

function onAcknowledged(a: AgentState, update: TaskStatusUpdate, session: number, ctx: MesosHandlerContext): void {
  if (session === a.session) a.updates = a.updates.filter((candidate) => !isSameAttempt(candidate, update))
  ctx.note?.({ kind: 'statusAcknowledged', update })
}

/** Stops the executor of a removed framework and kills its tasks. */
function shutdownFramework(a: AgentState, framework: string, ctx: MesosHandlerContext): void {
  const tasks = a.tasks.filter((task) => task.framework === framework)
  delete a.executors[framework]
  for (const task of tasks) endTask(a, task, 'killed', ctx)
  ctx.note?.({ kind: 'executorStopped', framework, killed: tasks.map(({ task }) => task) })
}

/**
 * Kills all tasks, because the master has dropped this agent and no longer tracks them. The agent then registers again
 * or stops.
 */
function shutdown(a: AgentState, { session, stop }: MesosMessageOf<'shutdownAgent'>, ctx: MesosHandlerContext): void {
  if (session !== a.session) return ctx.note?.({ kind: 'oldShutdownIgnored' })
  ctx.note?.({ kind: 'agentShutDown', taskCount: a.tasks.length })
  if (!stop && a.session < MAX_JOINS_PER_AGENT) return beginSession(a, ctx, true)
  for (const task of a.tasks) ctx.reply(task.operation, { state: 'lost' })
  a.tasks = []
  a.executors = {}
  a.updates = []
  ctx.stop()
}

const attemptOf = ({ framework, task, attempt }: MesosTaskAttempt): MesosTaskAttempt => ({ framework, task, attempt })
