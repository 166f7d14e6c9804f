import { cancelTimerIfSet, type MesosHandlerContext } from '../facts.ts'
import { copyOfferPayload, type MesosMessage, type MesosMessageOf, type TaskBelievedActive } from '../messages.ts'
import { NO_RESOURCES, sumResources } from '../resources.ts'
import {
  copyFrameworkInfo,
  type FrameworkInfo,
  type FrameworkTrackedByMaster,
  findTaskAttempt,
  type MesosMasterState,
  type MesosTaskAttempt,
  type MesosTaskPlacement,
} from '../state.ts'
import { allocateResources, onResourcesOrDemandChanged, rescindOfferSilently } from './allocation.ts'
import { activeAgents, isFrameworkRemoved, openOffersTo } from './allocationState.ts'
import { frameworksYetToRegister } from './registrationWait.ts'

/** Number of unanswered heartbeats after which the master marks a framework as disconnected. */
export const MAX_UNANSWERED_HEARTBEATS = 3

/** Handles a message from a removed framework: records that the framework has stopped, or tells it again to stop. */
export function onMessageFromRemovedFramework(
  m: MesosMasterState,
  framework: string,
  { kind }: MesosMessage,
  ctx: MesosHandlerContext,
): void {
  if (kind === 'stopped') {
    m.registry.frameworks[framework] = 'stopped'
    return ctx.note?.({ kind: 'teardownConfirmed', framework })
  }
  ctx.send(framework, { kind: 'teardown', epoch: m.epoch, again: false })
  ctx.note?.({ kind: 'teardownResent', framework })
}

/**
 * Registers a framework that joins for the first time, after a crash, or after a leader change. An allocation round
 * follows immediately.
 */
export function registerFramework(
  m: MesosMasterState,
  framework: string,
  message: MesosMessageOf<'registerFramework'>,
  ctx: MesosHandlerContext,
): void {
  const known = m.frameworks[framework]
  ctx.send(framework, { kind: 'frameworkRegistered', scheduler: m.scheduler?.kind })
  if (known?.connected && !message.failover) {
    if (applySuppressOrRevive(known, message)) onResourcesOrDemandChanged(m, ctx)
    return ctx.note?.({ kind: 'frameworkAlreadyAdmitted', framework })
  }
  withdrawOffersTo(m, framework, ctx)
  if (known !== undefined) cancelFailoverTimer(known, ctx)
  const held = activeAgents(m).flatMap(([, { tasks }]) => tasks.filter((task) => task.framework === framework))
  m.frameworks[framework] = {
    ...newEntry(message.info),
    suppressed: message.suppressed,
    wishes: message.wishes,
    allocated: sumResources(held),
    allocations: known?.allocations ?? 0,
  }
  m.registry.frameworks[framework] = 'active'
  if (!m.order.includes(framework)) m.order.push(framework)
  ctx.note?.({
    kind: 'frameworkAdmitted',
    framework,
    isKnown: known !== undefined,
    awaitedFrameworks: frameworksYetToRegister(m),
  })
  onResourcesOrDemandChanged(m, ctx)
  allocateResources(m, ctx)
}

function withdrawOffersTo(m: MesosMasterState, framework: string, ctx: MesosHandlerContext): void {
  for (const offer of openOffersTo(m, framework)) rescindOfferSilently(m, offer, ctx)
}

const newEntry = (info: FrameworkInfo): FrameworkTrackedByMaster => ({
  ...copyFrameworkInfo(info),
  state: 'active',
  suppressed: false,
  wishes: 0,
  connected: true,
  silent: 0,
  failover: null,
  doubts: [],
  allocated: NO_RESOURCES,
  offered: NO_RESOURCES,
  allocations: 0,
  filters: {},
})

/**
 * Adds an entry for an unknown framework whose executor an agent has reported. The framework must re-register within
 * its failover timeout.
 */
export function addRecoveringFramework(
  m: MesosMasterState,
  framework: string,
  info: FrameworkInfo,
  ctx: MesosHandlerContext,
): void {
  if (m.frameworks[framework] !== undefined || isFrameworkRemoved(m, framework)) return
  const entry: FrameworkTrackedByMaster = { ...newEntry(info), state: 'recovering', connected: false }
  m.frameworks[framework] = entry
  startFailoverTimer(framework, entry, ctx)
}

/** Starts the framework's failover timeout, during which its tasks keep running. */
function startFailoverTimer(framework: string, entry: FrameworkTrackedByMaster, ctx: MesosHandlerContext): void {
  if (entry.failover_us !== null)
    entry.failover = ctx.setTimer({ kind: 'failoverEnds', framework }, entry.failover_us, 'background')
}

/** Cancels the failover timeout, for example because the framework has reconnected or was removed. */
export function cancelFailoverTimer(entry: FrameworkTrackedByMaster, ctx: MesosHandlerContext): void {
  cancelTimerIfSet(entry.failover, ctx)
  entry.failover = null
}

/**
 * Applies a framework's request to stop offers (suppress) or resume them (revive). A request with an old sequence
 * number is ignored. Returns true if offers were resumed; the framework's filters are then cleared too.
 */
export function applySuppressOrRevive(
  entry: FrameworkTrackedByMaster,
  { suppressed, wishes }: Pick<FrameworkTrackedByMaster, 'suppressed' | 'wishes'>,
): boolean {
  if (wishes <= entry.wishes) return false
  entry.wishes = wishes
  entry.suppressed = suppressed
  if (!suppressed) entry.filters = {}
  return !suppressed
}

/**
 * Sends each active framework a heartbeat that lists the framework's open offers. Also disconnects any framework that
 * has not replied to too many heartbeats in a row.
 */
export function sendFrameworkHeartbeats(m: MesosMasterState, ctx: MesosHandlerContext): void {
  for (const [framework, state] of Object.entries(m.registry.frameworks))
    if (state === 'removed') ctx.send(framework, { kind: 'teardown', epoch: m.epoch, again: true })
  for (const [framework, entry] of Object.entries(m.frameworks)) {
    entry.silent++
    if (entry.state !== 'active') continue
    if (entry.connected && entry.silent > MAX_UNANSWERED_HEARTBEATS) disconnect(m, framework, entry, ctx)
    const offers = openOffersTo(m, framework).map(({ id, parts, tasks, again }) =>
      copyOfferPayload({ offer: id, parts, tasks, again }),
    )
    ctx.send(framework, { kind: 'heartbeat', latest: m.nextId - 1, offers })
  }
}

/**
 * Marks a framework as disconnected and withdraws its offers. Its tasks keep running until its failover timeout
 * expires.
 */
function disconnect(
  m: MesosMasterState,
  framework: string,
  entry: FrameworkTrackedByMaster,
  ctx: MesosHandlerContext,
): void {
  entry.connected = false
  startFailoverTimer(framework, entry, ctx)
  const hadOffers = openOffersTo(m, framework).length > 0
  withdrawOffersTo(m, framework, ctx)
  ctx.note?.({ kind: 'frameworkDisconnected', framework, hadOffers })
  onResourcesOrDemandChanged(m, ctx)
}

/**
 * Handles a framework's reply to a heartbeat. The reply states whether the framework wants offers and which tasks it
 * expects to be running. From this, the master detects lost requests and lost tasks.
 */
export function onFrameworkHeartbeatReply(
  m: MesosMasterState,
  framework: string,
  message: MesosMessageOf<'alive'>,
  ctx: MesosHandlerContext,
): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active') {
    ctx.send(framework, { kind: 'newMaster', epoch: m.epoch, again: true })
    return ctx.note?.({ kind: 'unknownFrameworkReplied', framework })
  }
  entry.silent = 0
  if (message.instructed) onResourcesOrDemandChanged(m, ctx)
  const unknown = message.tasks.filter((task) => !isTaskPossiblyRunning(m, task))
  const names = unknown.map(({ task, attempt }) => `${task} ${attempt}`)
  // A task may be unknown to the master simply because a message about it is still in flight. So the task counts as
  // lost only if it is still unknown when the framework's next heartbeat reply lists it again.
  const lost = unknown.filter((_, i) => entry.doubts.includes(names[i] as string))
  entry.doubts = names
  for (const task of lost) sendMasterGeneratedTaskStatus(task, 'lost', ctx)
  if (lost.length > 0) ctx.note?.({ kind: 'tasksFoundMissing', framework, tasks: lost.map(({ task }) => task) })
  for (const task of message.tasks)
    if (didFrameworkMissTaskStart(m, task)) sendMasterGeneratedTaskStatus(task, 'running', ctx)
  const hasReconnected = !entry.connected
  entry.connected = true
  cancelFailoverTimer(entry, ctx)
  const wantsOffers = applySuppressOrRevive(entry, message)
  if (hasReconnected || wantsOffers) {
    ctx.note?.({ kind: 'frameworkAvailable', framework, hasReconnected })
    onResourcesOrDemandChanged(m, ctx)
    allocateResources(m, ctx)
  } else if (lost.length === 0) ctx.note?.({ kind: 'frameworkSeenAlive', framework })
}

/** Sends a framework a status update that comes from the master itself, and therefore needs no acknowledgment. */
export function sendMasterGeneratedTaskStatus(
  { framework, task, attempt, agent }: MesosTaskAttempt & MesosTaskPlacement,
  state: 'running' | 'lost',
  ctx: MesosHandlerContext,
): void {
  ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update: { framework, task, attempt, state } })
}

/**
 * Returns whether the task is or may be running: the master has recorded it, its launch is in flight, or its agent has
 * not re-registered yet.
 */
export function isTaskPossiblyRunning(m: MesosMasterState, task: TaskBelievedActive): boolean {
  if (m.offers.some(({ id }) => id === task.offer)) return true
  const agent = m.agents[task.agent]
  return agent?.state === 'recovering' || findTaskAttempt(agent?.tasks, task) !== undefined
}

/** Returns whether the task is running but its framework has not received that status update. */
export function didFrameworkMissTaskStart(m: MesosMasterState, task: TaskBelievedActive): boolean {
  return findTaskAttempt(m.agents[task.agent]?.tasks, task)?.state === 'running' && !task.runs
}

/** Removes a framework: tells its scheduler to stop and tells the agents to kill its tasks. */
export function removeFramework(
  m: MesosMasterState,
  framework: string,
  cause: 'operator' | 'failoverTimeout',
  ctx: MesosHandlerContext,
): void {
  const entry = m.frameworks[framework]
  if (entry === undefined || entry.state === 'removed')
    return ctx.note?.({ kind: 'removalFailed', role: 'framework', name: framework })
  cancelFailoverTimer(entry, ctx)
  entry.state = 'removed'
  entry.silent = 0
  entry.filters = {}
  m.registry.frameworks[framework] = 'removed'
  withdrawOffersTo(m, framework, ctx)
  ctx.send(framework, { kind: 'teardown', epoch: m.epoch, again: false })
  const hosts = activeAgents(m).flatMap(([agent, { executors }]) => (executors.includes(framework) ? agent : []))
  for (const agent of hosts) ctx.send(agent, { kind: 'shutdownFramework', framework })
  ctx.note?.({ kind: 'frameworkRemoved', framework, hosts, cause, failover_us: entry.failover_us })
  onResourcesOrDemandChanged(m, ctx)
}
