import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { type MesosHandlerContext, reportIgnoredMessage } from '../facts.ts'
import type { MesosMessageOf, TaskStatusUpdate } from '../messages.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import { addResources, copyResources, NO_RESOURCES } from '../resources.ts'
import {
  type AgentTrackedByMaster,
  copyFrameworkInfo,
  type FrameworkTrackedByMaster,
  findTaskAttempt,
  type MesosMasterState,
  type TaskLaunch,
  toTaskLaunch,
} from '../state.ts'
import { allocateResources, onResourcesOrDemandChanged, rescindOffer } from './allocation.ts'
import {
  isFrameworkActive,
  isFrameworkRemoved,
  markTaskResourcesFree,
  recordTaskAllocation,
} from './allocationState.ts'
import { addRecoveringFramework, sendFrameworkHeartbeats, sendMasterGeneratedTaskStatus } from './frameworks.ts'
import { announceNewMaster, createEmptyAgentEntry } from './leadership.ts'

/**
 * Number of missed reports after which the master marks an agent dead. At one report every 15 s, that is 75 s, as in
 * Apache Mesos.
 */
export const MAX_MISSED_AGENT_REPORTS = 5
/**
 * How long a new master waits for an agent to register again before it marks the agent dead (Apache Mesos docs, "High
 * Availability").
 */
export const AGENT_REREGISTRATION_TIMEOUT_us = secondsToMicroseconds(600)

/** Registers an agent that joins for the first time, after a crash, or after a leader change. */
export function registerAgent(
  m: MesosMasterState,
  agent: string,
  message: MesosMessageOf<'registerAgent'>,
  { countsTwice }: MesosMutationFlags,
  ctx: MesosHandlerContext,
): void {
  const known = m.agents[agent]
  const { session, total } = message
  // If the master has marked an agent dead, it has reported the agent's tasks as lost, but they may still be running.
  // The agent must kill them and register with a new session number.
  const wasDropped = known !== undefined && known.state !== 'active' && known.state !== 'recovering'
  const isStale = known !== undefined && (session < known.session || (session === known.session && wasDropped))
  if (isStale || known?.state === 'removed') return rejectAgent(m, agent, session, ctx)
  ctx.send(agent, { kind: 'agentRegistered', session })
  if (known?.session === session && known.state === 'active') return ctx.note?.({ kind: 'agentAlreadyAdmitted', agent })
  if (known?.state === 'active') dropAgent(m, agent, 'lost', ctx)
  const isBack = known?.state === 'recovering' && known.session === session
  if (known?.state === 'recovering' && !isBack) ctx.reply(known.operation, { state: 'lost' })
  const operation = isBack ? known.operation : ctx.begin({ of: 'agent', agent, session, total: copyResources(total) })
  m.registry.agents[agent] = { session, state: 'admitted', operation }
  m.agents[agent] = {
    ...createEmptyAgentEntry(session, operation),
    total: copyResources(total),
    rack: message.rack,
    state: 'active',
    free: countsTwice ? addResources(total, total) : copyResources(total),
    executors: Object.keys(message.executors),
  }
  for (const [framework, info] of Object.entries(message.executors)) addRecoveringFramework(m, framework, info, ctx)
  for (const { agent: _, ...task } of message.tasks)
    recordTaskAllocation(m, agent, { ...task, state: 'running', missing: 0 })
  ctx.note?.({
    kind: 'agentAdmitted',
    agent,
    total,
    free: copyResources(m.agents[agent].free),
    isKnown: isBack,
    agentCount: Object.keys(m.agents).length,
  })
  onResourcesOrDemandChanged(m, ctx)
  allocateResources(m, ctx, agent)
}

/**
 * Rejects an agent that the master no longer counts as a member. The agent is told to register again, or to stop if the
 * operator has removed it.
 */
function rejectAgent(m: MesosMasterState, agent: string, session: number, ctx: MesosHandlerContext): void {
  const stop = m.agents[agent]?.state === 'removed'
  ctx.send(agent, { kind: 'shutdownAgent', session, stop })
  ctx.note?.({ kind: 'agentRejected', agent, mustStop: stop })
}

/**
 * Handles an agent's periodic report (CS162 slide 60): marks the agent alive and reconciles the allocation state with
 * the reported tasks.
 */
export function onAgentReport(
  m: MesosMasterState,
  agent: string,
  message: MesosMessageOf<'report'>,
  flags: MesosMutationFlags,
  ctx: MesosHandlerContext,
): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'recovering') {
    ctx.send(agent, { kind: 'newMaster', epoch: m.epoch, again: true })
    return ctx.note?.({ kind: 'unknownAgentReported', agent })
  }
  if (message.session < entry.session) return reportIgnoredMessage(agent, 'oldReport', ctx)
  if (entry.state !== 'active') return rejectAgent(m, agent, message.session, ctx)
  if (entry.silent !== 0) entry.silent = 0
  for (const update of message.updates) onStatusUpdateAtMaster(m, agent, message.session, update, flags, ctx, true)
  const hasRepeated = resendLostLaunches(m, agent, message, ctx)
  const gone = new Set(message.tasks.map(({ framework }) => framework).filter((name) => isFrameworkRemoved(m, name)))
  for (const framework of gone) {
    ctx.send(agent, { kind: 'shutdownFramework', framework })
    ctx.note?.({ kind: 'executorShutdownResent', agent, framework })
  }
  if (message.updates.length > 0 || hasRepeated || gone.size > 0) return
  ctx.note?.({ kind: 'agentSeenAlive', agent })
}

/** Tells an agent to run a task. */
export function sendTaskLaunch(m: MesosMasterState, launch: TaskLaunch, ctx: MesosHandlerContext): void {
  const { session } = m.agents[launch.agent] as AgentTrackedByMaster
  const info = copyFrameworkInfo(m.frameworks[launch.framework] as FrameworkTrackedByMaster)
  ctx.send(launch.agent, { kind: 'runTask', session, launch, info })
}

/**
 * Sends a launch request again if the task is missing from two of the agent's reports, because the first request was
 * probably lost. Returns whether any request was sent.
 */
function resendLostLaunches(
  m: MesosMasterState,
  agent: string,
  message: MesosMessageOf<'report'>,
  ctx: MesosHandlerContext,
): boolean {
  let hasRepeated = false
  for (const task of (m.agents[agent] as AgentTrackedByMaster).tasks) {
    if (task.state !== 'staging') continue
    if (findTaskAttempt(message.tasks, task)) {
      task.state = 'running'
      continue
    }
    task.missing++
    if (task.missing < 2) continue
    const launch = toTaskLaunch(task, agent)
    sendTaskLaunch(m, launch, ctx)
    hasRepeated = true
    ctx.note?.({ kind: 'launchResent', launch })
  }
  return hasRepeated
}

/**
 * `master.statusUpdate(task)`: frees the resources of a task that has ended, and forwards the update to the framework.
 *
 * @param isRepeated Whether the agent repeated the update in its report, because a message was lost.
 */
export function onStatusUpdateAtMaster(
  m: MesosMasterState,
  agent: string,
  session: number,
  update: TaskStatusUpdate,
  { freesEndedTasks }: MesosMutationFlags,
  ctx: MesosHandlerContext,
  isRepeated = false,
): void {
  const entry = m.agents[agent]
  if (entry?.state !== 'active' || entry.session !== session) return reportIgnoredMessage(agent, 'oldStatusUpdate', ctx)
  const allocatedTask = findTaskAttempt(entry.tasks, update)
  const { framework, state } = update
  const isFrameworkGone = isFrameworkRemoved(m, framework)
  // A removed framework cannot acknowledge the update, so the master does it. If the framework has not re-registered
  // yet, nothing is sent, and the agent will repeat the update later.
  if (isFrameworkGone) ctx.send(agent, { kind: 'acknowledge', session, agent, update })
  else if (isFrameworkActive(m, framework)) ctx.send(framework, { kind: 'statusUpdate', session, agent, update })
  if (allocatedTask === undefined || state === 'running') {
    if (allocatedTask?.state === 'staging') allocatedTask.state = 'running'
    return ctx.note?.({ kind: 'statusForwarded', agent, update, isFrameworkGone, isRepeated })
  }
  if (freesEndedTasks) markTaskResourcesFree(m, agent, allocatedTask)
  ctx.note?.({
    kind: 'resourcesFreed',
    agent,
    update,
    isFrameworkGone,
    job: allocatedTask.job,
    resources: copyResources(allocatedTask),
  })
  onResourcesOrDemandChanged(m, ctx)
}

/** The master's periodic failure detection: marks silent agents dead and sends heartbeats to the frameworks. */
export function detectClusterFailures(m: MesosMasterState, ctx: MesosHandlerContext): void {
  ctx.setTimer({ kind: 'watch', epoch: m.epoch }, m.report_us, 'background')
  const silent: string[] = []
  for (const name of Object.keys(m.agents)) {
    const entry = m.agents[name] as AgentTrackedByMaster
    if (entry.state === 'removed') continue
    entry.silent++
    if (entry.state === 'active' && entry.silent > MAX_MISSED_AGENT_REPORTS) silent.push(name)
    if (entry.state === 'recovering' && entry.silent * m.report_us > AGENT_REREGISTRATION_TIMEOUT_us) silent.push(name)
  }
  if (m.epoch > 1) announceNewMaster(m, ctx)
  sendFrameworkHeartbeats(m, ctx)
  ctx.note?.({ kind: 'agentsChecked', silent })
  for (const agent of silent) {
    const isUnregistered = m.agents[agent]?.state === 'recovering'
    ctx.note?.({
      kind: 'agentMarkedDead',
      agent,
      missed: MAX_MISSED_AGENT_REPORTS,
      ...(isUnregistered && { isUnregistered }),
    })
    dropAgent(m, agent, 'lost', ctx)
  }
}

/** Marks an agent as lost or removed, rescinds the offers that include it, and reports its tasks as lost. */
function dropAgent(m: MesosMasterState, agent: string, state: 'lost' | 'removed', ctx: MesosHandlerContext): void {
  const entry = m.agents[agent] as AgentTrackedByMaster
  for (const offer of m.offers.filter(({ parts }) => parts.some((part) => part.agent === agent)))
    rescindOffer(m, offer, ctx)
  // The loop removes each task from `entry.tasks`, so it iterates over a copy.
  for (const allocatedTask of entry.tasks.slice()) {
    const { framework, task } = allocatedTask
    markTaskResourcesFree(m, agent, allocatedTask)
    if (!isFrameworkActive(m, framework)) continue
    sendMasterGeneratedTaskStatus({ ...allocatedTask, agent }, 'lost', ctx)
    ctx.note?.({ kind: 'taskLostWithAgent', framework, task })
  }
  ctx.reply(entry.operation, { state })
  m.registry.agents[agent] = { session: entry.session, state, operation: entry.operation }
  entry.state = state
  entry.allocated = NO_RESOURCES
  entry.offered = NO_RESOURCES
  entry.free = NO_RESOURCES
  entry.executors = []
  onResourcesOrDemandChanged(m, ctx)
}

/** Removes an agent permanently, at the operator's request. */
export function removeAgent(m: MesosMasterState, agent: string, ctx: MesosHandlerContext): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'removed')
    return ctx.note?.({ kind: 'removalFailed', role: 'agent', name: agent })
  ctx.note?.({ kind: 'agentRemoved', agent })
  ctx.send(agent, { kind: 'shutdownAgent', session: entry.session, stop: true })
  dropAgent(m, agent, 'removed', ctx)
}
