import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { fromSeconds } from '../../../engine/kernel/time.ts'
import { masterAsSentenceSubject } from '../masterSubject.ts'
import { formatTaskWithJob, type MesosContext, type MesosMessage, type TaskStatusUpdate } from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import { addResources, copyResources, formatResources, NO_RESOURCES } from '../resources.ts'
import {
  type AgentTrackedByMaster,
  copyFrameworkInfo,
  type FrameworkTrackedByMaster,
  isSameAttempt,
  type MesosMasterState,
  type TaskLaunch,
} from '../state.ts'
import { allocateResources, onClusterChanged, rescindOffer } from './allocation.ts'
import {
  isFrameworkActive,
  isFrameworkRemoved,
  markTaskResourcesFree,
  recordTaskAllocation,
} from './allocationState.ts'
import { addRecoveringFramework, sendFrameworkHeartbeats } from './frameworks.ts'
import { announceNewMaster, emptyAgentEntry } from './leadership.ts'

type MessageOfKind<K extends MesosMessage['kind']> = Extract<MesosMessage, { kind: K }>

/**
 * Number of missed reports after which the master marks an agent dead. At one report every 15 s, that is 75 s, as in
 * Apache Mesos.
 */
export const MAX_MISSED_AGENT_REPORTS = 5
/**
 * How long a new master waits for an agent to register again before it marks the agent dead (Apache Mesos docs, "High
 * Availability").
 */
const REREGISTER_TIMEOUT_us = fromSeconds(600)
/** In a cluster with more agents than this, playback does not stop at each further agent registration. */
const MAX_NARRATED_AGENTS = 6

/** Registers an agent that joins for the first time, after a crash, or after a leader change. */
export function registerAgent(
  m: MesosMasterState,
  agent: string,
  message: MessageOfKind<'registerAgent'>,
  { countsTwice }: MesosMutationFlags,
  ctx: MesosContext,
): void {
  const known = m.agents[agent]
  const { session, total } = message
  // If the master has marked an agent dead, it has reported the agent's tasks as lost, but they may still be running.
  // The agent must kill them and register with a new session number.
  const wasDropped = known !== undefined && known.state !== 'active' && known.state !== 'recovering'
  const isStale = known !== undefined && (session < known.session || (session === known.session && wasDropped))
  if (isStale || known?.state === 'removed') return rejectAgent(m, agent, session, ctx)
  ctx.send(agent, { kind: 'agentRegistered', session })
  if (known?.session === session && known.state === 'active') {
    ctx.announce?.({
      says: say`${masterAsSentenceSubject(ctx.self)} has already registered agent ${nodeInSentence(agent)}`,
      sends: say`confirms the registration again`,
      routine: true,
    })
    return
  }
  if (known?.state === 'active') dropAgent(m, agent, 'lost', ctx)
  const isBack = known?.state === 'recovering' && known.session === session
  if (known?.state === 'recovering' && !isBack) ctx.reply(known.operation, { state: 'lost' })
  const operation = isBack ? known.operation : ctx.begin({ of: 'agent', agent, session, total: copyResources(total) })
  m.registry.agents[agent] = { session, state: 'admitted', operation }
  m.agents[agent] = {
    ...emptyAgentEntry(session, operation),
    total: copyResources(total),
    rack: message.rack,
    state: 'active',
    free: countsTwice ? addResources(total, total) : copyResources(total),
    executors: Object.keys(message.executors),
  }
  for (const [framework, info] of Object.entries(message.executors)) addRecoveringFramework(m, framework, info, ctx)
  for (const { agent: _, ...task } of message.tasks)
    recordTaskAllocation(m, agent, { ...task, state: 'running', missing: 0 })
  const isLarge = Object.keys(m.agents).length > MAX_NARRATED_AGENTS
  ctx.announce?.({
    line: 'register.agent',
    value: formatResources(total),
    says: isBack
      ? say`${masterAsSentenceSubject(ctx.self)} re-registers agent ${nodeInSentence(agent)}, which has ${changedValueInSentence(formatResources((m.agents[agent] as AgentTrackedByMaster).free))} free`
      : say`${masterAsSentenceSubject(ctx.self)} registers agent ${nodeInSentence(agent)}, which has ${changedValueInSentence(formatResources(total))} free`,
    sends: say`sends ${nodeInSentence(agent)} a confirmation`,
    ...(isLarge ? { routine: true as const } : {}),
  })
  onClusterChanged(m, ctx)
  allocateResources(m, ctx, agent)
}

/**
 * Rejects an agent that the master no longer counts as a member. The agent is told to register again, or to stop if the
 * operator has removed it.
 */
function rejectAgent(m: MesosMasterState, agent: string, session: number, ctx: MesosContext): void {
  const stop = m.agents[agent]?.state === 'removed'
  ctx.send(agent, { kind: 'shutdownAgent', session, stop })
  ctx.explain?.({
    says: say`${masterAsSentenceSubject(ctx.self)} has already removed agent ${nodeInSentence(agent)} from the cluster`,
    sends: stop
      ? say`tells ${nodeInSentence(agent)} to shut down`
      : say`tells ${nodeInSentence(agent)} to register again`,
  })
}

/**
 * Handles an agent's periodic report (slide 60): marks the agent alive and reconciles the allocation state with the
 * reported tasks.
 */
export function onAgentReport(
  m: MesosMasterState,
  agent: string,
  message: MessageOfKind<'report'>,
  flags: MesosMutationFlags,
  ctx: MesosContext,
): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'recovering') {
    ctx.send(agent, { kind: 'newMaster', epoch: m.epoch, again: true })
    ctx.explain?.({
      says: say`${masterAsSentenceSubject(ctx.self)} receives a report from agent ${nodeInSentence(agent)}, which has not registered with it yet`,
      sends: say`asks ${nodeInSentence(agent)} to register`,
    })
    return
  }
  if (message.session < entry.session) {
    ctx.announce?.({
      says: say`${masterAsSentenceSubject(ctx.self)} ignores an outdated report, because agent ${nodeInSentence(agent)} has registered again since then`,
      routine: true,
    })
    return
  }
  if (entry.state !== 'active') return rejectAgent(m, agent, message.session, ctx)
  if (entry.silent !== 0) entry.silent = 0
  for (const update of message.updates) onStatusUpdateAtMaster(m, agent, message.session, update, flags, ctx, true)
  const hasRepeated = resendLostLaunches(m, agent, message, ctx)
  const gone = new Set(
    message.tasks.filter(({ framework }) => isFrameworkRemoved(m, framework)).map(({ framework }) => framework),
  )
  for (const framework of gone) {
    ctx.send(agent, { kind: 'shutdownFramework', framework })
    ctx.explain?.({ sends: say`again tells agent ${nodeInSentence(agent)} to stop ${framework}’s executor` })
  }
  if (message.updates.length > 0 || hasRepeated || gone.size > 0) return
  ctx.announce?.({
    line: 'report.note',
    value: agent,
    says: say`${masterAsSentenceSubject(ctx.self)} receives a report from agent ${nodeInSentence(agent)}, so it knows that the agent is alive`,
    routine: true,
  })
}

/** Tells an agent to run a task. */
export function sendTaskLaunch(m: MesosMasterState, launch: TaskLaunch, ctx: MesosContext): void {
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
  message: MessageOfKind<'report'>,
  ctx: MesosContext,
): boolean {
  let hasRepeated = false
  for (const task of (m.agents[agent] as AgentTrackedByMaster).tasks) {
    const isKnown = message.tasks.some((candidate) => isSameAttempt(candidate, task))
    if (task.state !== 'staging') continue
    if (isKnown) {
      task.state = 'running'
      continue
    }
    task.missing++
    if (task.missing < 2) continue
    const { framework, task: name, job, attempt, duration_us } = task
    const launch = { framework, task: name, job, attempt, agent, ...copyResources(task), duration_us }
    sendTaskLaunch(m, launch, ctx)
    hasRepeated = true
    ctx.explain?.({
      line: 'accept.run',
      sends: say`resends ${nodeInSentence(framework)}’s ${name} to agent ${nodeInSentence(agent)}`,
    })
  }
  return hasRepeated
}

/**
 * `master.statusUpdate(task)`: frees the resources of a task that has ended, and forwards the update to the framework.
 *
 * `isRepeated` means that the agent repeated the update in its report. This shows that a message was lost, so playback
 * does not skip the step.
 */
export function onStatusUpdateAtMaster(
  m: MesosMasterState,
  agent: string,
  session: number,
  update: TaskStatusUpdate,
  { freesEndedTasks }: MesosMutationFlags,
  ctx: MesosContext,
  isRepeated = false,
): void {
  const entry = m.agents[agent]
  if (entry?.state !== 'active' || entry.session !== session) {
    ctx.announce?.({
      says: say`${masterAsSentenceSubject(ctx.self)} ignores the status update, because the earlier registration of agent ${nodeInSentence(agent)} is no longer valid`,
      routine: true,
    })
    return
  }
  const allocatedTask = entry.tasks.find((task) => isSameAttempt(task, update))
  const { framework, task, state } = update
  const isFrameworkGone = isFrameworkRemoved(m, framework)
  // A removed framework cannot acknowledge the update, so the master does it. If the framework has not re-registered
  // yet, nothing is sent, and the agent will repeat the update later.
  const forwardText = isFrameworkGone
    ? say`acknowledges the update to agent ${nodeInSentence(agent)}`
    : say`forwards the status update to ${nodeInSentence(framework)}`
  if (isFrameworkGone) ctx.send(agent, { kind: 'acknowledge', session, agent, update })
  else if (isFrameworkActive(m, framework)) ctx.send(framework, { kind: 'statusUpdate', session, agent, update })
  if (allocatedTask === undefined || state === 'running') {
    if (allocatedTask !== undefined && allocatedTask.state === 'staging') allocatedTask.state = 'running'
    ctx.announce?.({
      line: 'status.forward',
      value: `${task} ${state}`,
      says: say`${masterAsSentenceSubject(ctx.self)} learns that ${nodeInSentence(framework)}’s ${task} on agent ${nodeInSentence(agent)} ${state === 'running' ? 'has started' : `is ${state}`}`,
      sends: forwardText,
      ...(isRepeated ? {} : { routine: true as const }),
    })
    return
  }
  const name = formatTaskWithJob(allocatedTask)
  if (freesEndedTasks) markTaskResourcesFree(m, agent, allocatedTask)
  ctx.explain?.({ line: 'status.ended', value: state, outcome: true })
  ctx.explain?.({
    line: 'status.free',
    value: formatResources(allocatedTask),
    says: say`${masterAsSentenceSubject(ctx.self)} frees ${changedValueInSentence(formatResources(allocatedTask))} on agent ${nodeInSentence(agent)}, because ${nodeInSentence(framework)}’s ${name} ${state === 'finished' ? 'has' : 'was'} ${state}`,
    sends: forwardText,
  })
  onClusterChanged(m, ctx)
}

/** The master's periodic failure detection: marks silent agents dead and sends heartbeats to the frameworks. */
export function detectClusterFailures(m: MesosMasterState, ctx: MesosContext): void {
  ctx.setTimer({ kind: 'watch', epoch: m.epoch }, m.report_us, 'background')
  const silent: string[] = []
  for (const name of Object.keys(m.agents)) {
    const entry = m.agents[name] as AgentTrackedByMaster
    if (entry.state === 'removed') continue
    entry.silent++
    if (entry.state === 'active' && entry.silent > MAX_MISSED_AGENT_REPORTS) silent.push(name)
    if (entry.state === 'recovering' && entry.silent * m.report_us > REREGISTER_TIMEOUT_us) silent.push(name)
  }
  if (m.epoch > 1) announceNewMaster(m, ctx)
  sendFrameworkHeartbeats(m, ctx)
  if (silent.length === 0) {
    ctx.announce?.({
      line: 'watch.if',
      says: say`${masterAsSentenceSubject(ctx.self)} checks for failed agents. No agent has missed ${MAX_MISSED_AGENT_REPORTS} reports, so none is marked dead`,
      routine: true,
    })
    return
  }
  ctx.explain?.({ line: 'watch.if', value: silent.join(', '), outcome: true })
  for (const agent of silent) {
    ctx.announce?.({
      line: 'watch.drop',
      says: say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('marks')} agent ${nodeInSentence(agent)} ${changedValueInSentence('dead')} after ${MAX_MISSED_AGENT_REPORTS} missed reports`,
      milestone: mesosMilestones.markDead(agent),
    })
    dropAgent(m, agent, 'lost', ctx)
  }
}

/** Marks an agent as lost or removed, rescinds the offers that include it, and reports its tasks as lost. */
function dropAgent(m: MesosMasterState, agent: string, state: 'lost' | 'removed', ctx: MesosContext): void {
  const entry = m.agents[agent] as AgentTrackedByMaster
  for (const offer of m.offers.filter(({ parts }) => parts.some((part) => part.agent === agent)))
    rescindOffer(m, offer, ctx)
  const lost = [...entry.tasks]
  for (const allocatedTask of lost) {
    const { framework, task, attempt } = allocatedTask
    markTaskResourcesFree(m, agent, allocatedTask)
    if (!isFrameworkActive(m, framework)) continue
    const update = { framework, task, attempt, state: 'lost' } as const
    ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update })
    ctx.explain?.({ sends: say`tells ${nodeInSentence(framework)} that ${task} was lost` })
  }
  ctx.reply(entry.operation, { state })
  m.registry.agents[agent] = { session: entry.session, state, operation: entry.operation }
  entry.state = state
  entry.allocated = NO_RESOURCES
  entry.offered = NO_RESOURCES
  entry.free = NO_RESOURCES
  entry.executors = []
  onClusterChanged(m, ctx)
}

/** Removes an agent permanently, at the operator's request. */
export function removeAgent(m: MesosMasterState, agent: string, ctx: MesosContext): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'removed') {
    ctx.explain?.({
      says: say`${masterAsSentenceSubject(ctx.self)} cannot remove agent ${agent}, because no such agent is registered`,
    })
    return
  }
  ctx.announce?.({
    says: say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('removes')} agent ${nodeInSentence(agent)} from the cluster`,
    sends: say`tells ${nodeInSentence(agent)} to shut down`,
    milestone: mesosMilestones.remove(agent),
  })
  ctx.send(agent, { kind: 'shutdownAgent', session: entry.session, stop: true })
  dropAgent(m, agent, 'removed', ctx)
}
