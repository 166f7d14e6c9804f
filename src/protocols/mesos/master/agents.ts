import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { fromSeconds } from '../../../engine/kernel/time.ts'
import type { Lines } from '../bends.ts'
import { type MesosContext, type MesosMessage, taskWords, type Update } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { amounts, NOTHING, plus, words } from '../resources.ts'
import { type AgentEntry, type FrameworkEntry, infoOf, type Launch, type MasterState, sameAttempt } from '../state.ts'
import { theMaster } from '../subjects.ts'
import { allocate, rescind, somethingChanged } from './allocation.ts'
import { isActive, isRemoved, rebook, unbook } from './book.ts'
import { askFrameworks, awaitFramework } from './frameworks.ts'
import { callFollowers, emptyEntry } from './leadership.ts'

type From<K extends MesosMessage['kind']> = Extract<MesosMessage, { kind: K }>

/**
 * Number of missed reports after which the master marks an agent dead. At one report every 15 s, that is 75 s, as in
 * Apache Mesos.
 */
export const MISSING_REPORTS = 5
/** Agents have so long to come back to a new master (Apache Mesos docs, "High Availability"). */
const RETURN_us = fromSeconds(600)
/**
 * Once the cluster has more agents than this, agent registrations are routine steps, at which playback does not stop.
 */
const SMALL = 6

/** Registers an agent that joins for the first time, after a crash, or after a leader change. */
export function registerAgent(
  m: MasterState,
  agent: string,
  message: From<'registerAgent'>,
  { countsTwice }: Lines,
  ctx: MesosContext,
): void {
  const known = m.agents[agent]
  const { session, total } = message
  // A dropped session can never become active again, because its tasks may still be using resources.
  const isGivenUp = known !== undefined && known.state !== 'active' && known.state !== 'recovering'
  const isStale = known !== undefined && (session < known.session || (session === known.session && isGivenUp))
  if (isStale || known?.state === 'removed') return turnAway(m, agent, session, ctx)
  ctx.send(agent, { kind: 'agentRegistered', session })
  if (known?.session === session && known.state === 'active') {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} has already registered agent ${nodeSegment(agent)}`,
      sends: say`confirms the registration again`,
      routine: true,
    })
    return
  }
  if (known?.state === 'active') dropAgent(m, agent, 'lost', ctx)
  const isBack = known?.state === 'recovering' && known.session === session
  if (known?.state === 'recovering' && !isBack) ctx.reply(known.operation, { state: 'lost' })
  const operation = isBack ? known.operation : ctx.begin({ of: 'agent', agent, session, total: amounts(total) })
  m.registry.agents[agent] = { session, state: 'admitted', operation }
  m.agents[agent] = {
    ...emptyEntry(session, operation),
    total: amounts(total),
    rack: message.rack,
    state: 'active',
    free: countsTwice ? plus(total, total) : amounts(total),
    executors: Object.keys(message.executors),
  }
  for (const [framework, info] of Object.entries(message.executors)) awaitFramework(m, framework, info, ctx)
  for (const { agent: _, ...task } of message.tasks) rebook(m, agent, { ...task, state: 'running', missing: 0 })
  const isLarge = Object.keys(m.agents).length > SMALL
  ctx.announce?.({
    line: 'register.agent',
    value: words(total),
    says: isBack
      ? say`${theMaster(ctx.self)} re-registers agent ${nodeSegment(agent)}, which has ${changeSegment(words((m.agents[agent] as AgentEntry).free))} free`
      : say`${theMaster(ctx.self)} registers agent ${nodeSegment(agent)}, which has ${changeSegment(words(total))} free`,
    sends: say`sends ${nodeSegment(agent)} a confirmation`,
    ...(isLarge ? { routine: true as const } : {}),
  })
  somethingChanged(m, ctx)
  allocate(m, ctx, agent)
}

/** Tells a dropped agent to register again, or to stop if the operator removed it. */
function turnAway(m: MasterState, agent: string, session: number, ctx: MesosContext): void {
  const stop = m.agents[agent]?.state === 'removed'
  ctx.send(agent, { kind: 'shutdownAgent', session, stop })
  ctx.explain?.({
    says: say`${theMaster(ctx.self)} has already removed agent ${nodeSegment(agent)} from the cluster`,
    sends: stop ? say`tells ${nodeSegment(agent)} to shut down` : say`tells ${nodeSegment(agent)} to register again`,
  })
}

/**
 * Handles an agent's periodic report (slide 60): marks the agent alive and reconciles the allocation state with the
 * reported tasks.
 */
export function reported(
  m: MasterState,
  agent: string,
  message: From<'report'>,
  lines: Lines,
  ctx: MesosContext,
): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'recovering') {
    ctx.send(agent, { kind: 'newMaster', epoch: m.epoch, again: true })
    ctx.explain?.({
      says: say`${theMaster(ctx.self)} receives a report from agent ${nodeSegment(agent)}, which has not registered with it yet`,
      sends: say`asks ${nodeSegment(agent)} to register`,
    })
    return
  }
  if (message.session < entry.session) {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} ignores an outdated report, because agent ${nodeSegment(agent)} has registered again since then`,
      routine: true,
    })
    return
  }
  if (entry.state !== 'active') return turnAway(m, agent, message.session, ctx)
  if (entry.silent !== 0) entry.silent = 0
  for (const update of message.updates) statusUpdate(m, agent, message.session, update, lines, ctx, true)
  const hasRepeated = repeatLaunches(m, agent, message, ctx)
  const gone = new Set(
    message.tasks.filter(({ framework }) => isRemoved(m, framework)).map(({ framework }) => framework),
  )
  for (const framework of gone) {
    ctx.send(agent, { kind: 'shutdownFramework', framework })
    ctx.explain?.({ sends: say`again tells agent ${nodeSegment(agent)} to stop ${framework}’s executor` })
  }
  if (message.updates.length > 0 || hasRepeated || gone.size > 0) return
  ctx.announce?.({
    line: 'report.note',
    value: agent,
    says: say`${theMaster(ctx.self)} receives a report from agent ${nodeSegment(agent)}, so it knows that the agent is alive`,
    routine: true,
  })
}

/** Tells an agent to run a task. */
export function sendLaunch(m: MasterState, launch: Launch, ctx: MesosContext): void {
  const { session } = m.agents[launch.agent] as AgentEntry
  const info = infoOf(m.frameworks[launch.framework] as FrameworkEntry)
  ctx.send(launch.agent, { kind: 'runTask', session, launch, info })
}

/**
 * Resends each launch that two consecutive reports did not list, assuming that the message was lost. Returns whether
 * any launch was resent.
 */
function repeatLaunches(m: MasterState, agent: string, message: From<'report'>, ctx: MesosContext): boolean {
  let hasRepeated = false
  for (const task of (m.agents[agent] as AgentEntry).tasks) {
    const isKnown = message.tasks.some((one) => sameAttempt(one, task))
    if (task.state !== 'staging') continue
    if (isKnown) {
      task.state = 'running'
      continue
    }
    task.missing++
    if (task.missing < 2) continue
    const { framework, task: name, job, attempt, duration_us } = task
    const launch = { framework, task: name, job, attempt, agent, ...amounts(task), duration_us }
    sendLaunch(m, launch, ctx)
    hasRepeated = true
    ctx.explain?.({
      line: 'accept.run',
      sends: say`resends ${nodeSegment(framework)}’s ${name} to agent ${nodeSegment(agent)}`,
    })
  }
  return hasRepeated
}

/**
 * `master.statusUpdate(task)`: frees the resources of a task that has ended and forwards the update. An update repeated
 * in a report is not a routine step, because it shows that the original or its acknowledgment was lost.
 */
export function statusUpdate(
  m: MasterState,
  agent: string,
  session: number,
  update: Update,
  { freesEndedTasks }: Lines,
  ctx: MesosContext,
  isRepeated = false,
): void {
  const entry = m.agents[agent]
  if (entry?.state !== 'active' || entry.session !== session) {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} ignores the status update, because the earlier registration of agent ${nodeSegment(agent)} is no longer valid`,
      routine: true,
    })
    return
  }
  const booked = entry.tasks.find((one) => sameAttempt(one, update))
  const { framework, task, state } = update
  const isGone = isRemoved(m, framework)
  // The master itself acknowledges updates for a removed framework. A framework that has yet to re-register gets the
  // update when the agent repeats it.
  const passesOn = isGone
    ? say`acknowledges the update to agent ${nodeSegment(agent)}`
    : say`forwards the status update to ${nodeSegment(framework)}`
  if (isGone) ctx.send(agent, { kind: 'acknowledge', session, agent, update })
  else if (isActive(m, framework)) ctx.send(framework, { kind: 'statusUpdate', session, agent, update })
  if (booked === undefined || state === 'running') {
    if (booked !== undefined && booked.state === 'staging') booked.state = 'running'
    ctx.announce?.({
      line: 'status.forward',
      value: `${task} ${state}`,
      says: say`${theMaster(ctx.self)} learns that ${nodeSegment(framework)}’s ${task} on agent ${nodeSegment(agent)} is ${state}`,
      sends: passesOn,
      ...(isRepeated ? {} : { routine: true as const }),
    })
    return
  }
  const name = taskWords(booked)
  if (freesEndedTasks) unbook(m, agent, booked)
  ctx.explain?.({ line: 'status.ended', value: state, outcome: true })
  ctx.explain?.({
    line: 'status.free',
    value: words(booked),
    says: say`${theMaster(ctx.self)} frees ${changeSegment(words(booked))} on agent ${nodeSegment(agent)}, because ${nodeSegment(framework)}’s ${name} ${state === 'finished' ? 'has' : 'was'} ${state}`,
    sends: passesOn,
  })
  somethingChanged(m, ctx)
}

/** The master's periodic failure detection: marks silent agents dead and sends heartbeats to the frameworks. */
export function watch(m: MasterState, ctx: MesosContext): void {
  ctx.setTimer({ kind: 'watch', epoch: m.epoch }, m.report_us, 'background')
  const silent: string[] = []
  for (const name of Object.keys(m.agents)) {
    const entry = m.agents[name] as AgentEntry
    if (entry.state === 'removed') continue
    entry.silent++
    if (entry.state === 'active' && entry.silent > MISSING_REPORTS) silent.push(name)
    if (entry.state === 'recovering' && entry.silent * m.report_us > RETURN_us) silent.push(name)
  }
  if (m.epoch > 1) callFollowers(m, ctx)
  askFrameworks(m, ctx)
  if (silent.length === 0) {
    ctx.announce?.({
      line: 'watch.if',
      says: say`${theMaster(ctx.self)} checks for failed agents. No agent has missed ${MISSING_REPORTS} reports, so none is marked dead`,
      routine: true,
    })
    return
  }
  ctx.explain?.({ line: 'watch.if', value: silent.join(', '), outcome: true })
  for (const agent of silent) {
    ctx.announce?.({
      line: 'watch.drop',
      says: say`${theMaster(ctx.self)} ${changeSegment('marks')} agent ${nodeSegment(agent)} ${changeSegment('dead')} after ${MISSING_REPORTS} missed reports`,
      milestone: milestones.markDead(agent),
    })
    dropAgent(m, agent, 'lost', ctx)
  }
}

/** Marks an agent as lost or removed, rescinds the offers that include it, and reports its tasks as lost. */
export function dropAgent(m: MasterState, agent: string, state: 'lost' | 'removed', ctx: MesosContext): void {
  const entry = m.agents[agent] as AgentEntry
  for (const offer of m.offers.filter(({ parts }) => parts.some((part) => part.agent === agent))) rescind(m, offer, ctx)
  const lost = [...entry.tasks]
  for (const booked of lost) {
    const { framework, task, attempt } = booked
    unbook(m, agent, booked)
    if (!isActive(m, framework)) continue
    const update = { framework, task, attempt, state: 'lost' } as const
    ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update })
    ctx.explain?.({ sends: say`tells ${nodeSegment(framework)} that ${task} was lost` })
  }
  ctx.reply(entry.operation, { state })
  m.registry.agents[agent] = { session: entry.session, state, operation: entry.operation }
  entry.state = state
  entry.allocated = NOTHING
  entry.offered = NOTHING
  entry.free = NOTHING
  entry.executors = []
  somethingChanged(m, ctx)
}

/** Removes an agent permanently, at the operator's request. */
export function removeAgent(m: MasterState, agent: string, ctx: MesosContext): void {
  const entry = m.agents[agent]
  if (entry === undefined || entry.state === 'removed') {
    ctx.explain?.({
      says: say`${theMaster(ctx.self)} cannot remove agent ${agent}, because no such agent is registered`,
    })
    return
  }
  ctx.announce?.({
    says: say`${theMaster(ctx.self)} ${changeSegment('removes')} agent ${nodeSegment(agent)} from the cluster`,
    sends: say`tells ${nodeSegment(agent)} to shut down`,
    milestone: milestones.remove(agent),
  })
  ctx.send(agent, { kind: 'shutdownAgent', session: entry.session, stop: true })
  dropAgent(m, agent, 'removed', ctx)
}
