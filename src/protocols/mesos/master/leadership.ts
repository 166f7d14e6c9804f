import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { mapRecordValues } from '../../collections.ts'
import { copyRoleQuota } from '../allocator/quota.ts'
import type { MesosHandlerContext } from '../facts.ts'
import type { MesosMessageOf } from '../messages.ts'
import { NO_RESOURCES } from '../resources.ts'
import { resetSchedulerQueue } from '../schedulers/initialState.ts'
import { type AgentTrackedByMaster, MAX_MASTER_EPOCH, type MasterRegistry, type MesosMasterState } from '../state.ts'
import { closeOffer, countAgentsYetToReregister } from './allocation.ts'
import { isFrameworkRemoved } from './allocationState.ts'
import { cancelFailoverTimer } from './frameworks.ts'
import { startWaitingForFrameworks } from './registrationWait.ts'

// In Mesos, the masters elect a leader through ZooKeeper, which also announces the leader to agents and frameworks
// (NSDI 2011, section 3.6). Here, heartbeats between the masters replace ZooKeeper: the first standby whose session
// times out takes over.

/** Time between two heartbeats of the leader. */
export const LEADER_HEARTBEAT_us = secondsToMicroseconds(2.5)
/** A standby considers the leader dead after this many missed heartbeats. This models a ZooKeeper session timeout. */
const HEARTBEATS_PER_SESSION = 4

/**
 * Each standby has a longer timeout than the previous standby in `masters`. So only one standby takes over, and its
 * heartbeat reaches the other standbys before their timeouts expire.
 */
export const countHeartbeatsUntilTakeover = ({ masters }: MesosMasterState, standby: string): number =>
  HEARTBEATS_PER_SESSION * (masters.indexOf(standby) || masters.length)

/** Returns the master that has chosen the latest epoch that this master knows. */
export const leaderKnownTo = ({ masters, epoch }: MesosMasterState): string =>
  masters[(epoch - 1) % masters.length] as string

/** Starts this master as the leader at the beginning of a run. */
export function startAsInitialLeader(m: MesosMasterState, ctx: MesosHandlerContext): void {
  startTimers(m, ctx)
  if (m.masters.length > 1) ctx.setTimer({ kind: 'session' }, LEADER_HEARTBEAT_us, 'background')
  ctx.note?.({ kind: 'masterStarted', isLeader: true })
}

/**
 * Starts or restarts a master. A single master becomes the leader immediately; one of several masters becomes a
 * standby.
 */
export function startOrRecoverMaster(m: MesosMasterState, ctx: MesosHandlerContext): void {
  if (m.masters.length === 1) return becomeLeadingMaster(m, ctx)
  m.leading = false
  m.missed = 0
  ctx.setTimer({ kind: 'session' }, LEADER_HEARTBEAT_us, 'background')
  ctx.note?.({ kind: 'masterStarted', isLeader: false })
}

/**
 * Makes this master the leader. The registry provides the agents, weights and quotas. The master learns the running
 * tasks and allocations as agents and frameworks re-register. Earlier offers and filters are discarded.
 */
function becomeLeadingMaster(m: MesosMasterState, ctx: MesosHandlerContext): void {
  m.leading = true
  // Two masters must never choose the same epoch, even during a network partition. With three masters, the first uses
  // 1, 4, 7, …, the second 2, 5, 8, …, and the third 3, 6, 9, ….
  do m.epoch++
  while ((m.epoch - 1) % m.masters.length !== m.masters.indexOf(String(ctx.self)))
  for (const offer of m.offers) closeOffer(m, offer, 'rescinded', ctx)
  m.nextId = m.epoch * 1e9
  m.agents = mapRecordValues(m.registry.agents, ({ session, state, operation }) => ({
    ...createEmptyAgentEntry(session, operation),
    state: state === 'admitted' ? 'recovering' : state,
  }))
  for (const entry of Object.values(m.frameworks)) cancelFailoverTimer(entry, ctx)
  m.frameworks = {}
  resetSchedulerQueue(m.scheduler)
  m.accepted = []
  m.calls = 0
  m.fruitless = 0
  announceNewMaster(m, ctx)
  startTimers(m, ctx)
  ctx.note?.({ kind: 'leaderElected', awaitedAgentCount: countAgentsYetToReregister(m) })
}

/**
 * Asks every node that has not registered with this leader to register. In real Mesos, ZooKeeper notifies the nodes
 * reliably. Here the request can be lost, so the leader repeats it until all nodes have registered.
 */
export function announceNewMaster(m: MesosMasterState, ctx: MesosHandlerContext): void {
  m.calls++
  const { agents, frameworks } = m.registry
  for (const name of new Set([...m.watchers, ...Object.keys(agents), ...Object.keys(frameworks)])) {
    const isKnown =
      (m.frameworks[name]?.state ?? 'recovering') !== 'recovering' ||
      isFrameworkRemoved(m, name) ||
      (m.agents[name]?.state ?? 'recovering') !== 'recovering'
    if (!isKnown) ctx.send(name, { kind: 'newMaster', epoch: m.epoch, again: m.calls > 1 })
  }
}

/** Starts the leader's timers for failure detection, allocation and registration. */
function startTimers(m: MesosMasterState, ctx: MesosHandlerContext): void {
  ctx.setTimer({ kind: 'watch', epoch: m.epoch }, m.report_us, 'background')
  ctx.setTimer({ kind: 'allocate', epoch: m.epoch }, m.interval_us, 'background')
  startWaitingForFrameworks(m, ctx)
}

/**
 * Runs periodically on every master. The leader sends its registry to the standbys, which also serves as its heartbeat.
 * A standby counts the missed heartbeats and takes over if there are too many.
 */
export function onLeaderHeartbeatTimer(m: MesosMasterState, ctx: MesosHandlerContext): void {
  ctx.setTimer({ kind: 'session' }, LEADER_HEARTBEAT_us, 'background')
  if (m.leading) {
    for (const other of m.masters) {
      if (other !== ctx.self) ctx.send(other, { kind: 'registry', epoch: m.epoch, registry: copyRegistry(m.registry) })
    }
    return ctx.note?.({ kind: 'registrySent' })
  }
  m.missed++
  if (m.missed >= countHeartbeatsUntilTakeover(m, String(ctx.self)) && m.epoch < MAX_MASTER_EPOCH)
    return becomeLeadingMaster(m, ctx)
  ctx.note?.({ kind: 'standbyKeptWaiting' })
}

/** Handles a leader's heartbeat. An old leader that was presumed dead steps down when it sees a newer epoch. */
export function onHeartbeatFromLeadingMaster(
  m: MesosMasterState,
  from: string,
  { epoch, registry }: MesosMessageOf<'registry'>,
  ctx: MesosHandlerContext,
): void {
  if (epoch < m.epoch) {
    ctx.send(from, { kind: 'registry', epoch: m.epoch, registry: copyRegistry(m.registry) })
    return ctx.note?.({ kind: 'oldLeaderCorrected', leader: from })
  }
  ctx.note?.({ kind: 'registryReceived', wasLeader: m.leading })
  m.leading = false
  m.missed = 0
  m.epoch = epoch
  m.registry = copyRegistry(registry)
  for (const offer of m.offers) closeOffer(m, offer, 'rescinded', ctx)
}

/** Returns an agent entry without resources or tasks. */
export function createEmptyAgentEntry(
  session: number,
  operation: AgentTrackedByMaster['operation'],
): Omit<AgentTrackedByMaster, 'state'> {
  return {
    total: NO_RESOURCES,
    rack: null,
    session,
    allocated: NO_RESOURCES,
    offered: NO_RESOURCES,
    free: NO_RESOURCES,
    tasks: [],
    silent: 0,
    executors: [],
    operation,
  }
}

function copyRegistry({ agents, frameworks, weights, quotas }: MasterRegistry): MasterRegistry {
  return {
    agents: mapRecordValues(agents, (agent) => ({ ...agent })),
    frameworks: { ...frameworks },
    weights: { ...weights },
    quotas: mapRecordValues(quotas, copyRoleQuota),
  }
}
