import type { World } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import { isWaitingForLocality } from './framework/delayScheduling.ts'
import { tasksAssumedActive } from './framework/heartbeat.ts'
import { hasStandbyMaster, leadingMasterState, mesosLeaderOf } from './leader.ts'
import { activeAgents, frameworksWantingOffers, isFrameworkRemoved } from './master/allocationState.ts'
import { didFrameworkMissTaskStart, isTaskPossiblyRunning } from './master/frameworks.ts'
import { wereTooManyOffersUnused } from './master/offers.ts'
import { isLargeEnoughToOffer } from './resources.ts'
import { canOfferAgentTo } from './schedulers/allocate.ts'
import { globalQueueHasAllTasksOf } from './schedulers/global.ts'
import {
  type AgentState,
  type FrameworkState,
  type FrameworkTask,
  MAX_MESOS_SEND_ATTEMPTS,
  type MesosMasterState,
  type MesosNodeState,
} from './state.ts'

/** Number of unanswered heartbeats or missed reports after which the run stops waiting for a node. */
const MAX_SILENT_ROUNDS = 2 * MAX_MESOS_SEND_ATTEMPTS

/**
 * Returns whether the simulation must continue although only periodic timers and heartbeats are left. It must if a task
 * will still end or be placed, a failure will be detected, or a lost message will be resent.
 *
 * The result cannot stay true forever, because only a limited number of retries and unused offers is waited for.
 */
export function mesosHasPendingWork(world: World<MesosNodeState>): boolean {
  const master = leadingMasterState(world)
  const hasLeader = master.leading && world.status(mesosLeaderOf(world)) === 'up'
  const isWaiting = hasWaitingTasks(world)
  // These two tests come first, because the test of a framework below reads all its tasks.
  if (hasTaskThatWillEnd(world)) return true
  if (hasLeader && isWaiting && offersMayHelp(world, master) && mayOfferAgain(master)) return true
  for (const address of world.addresses) {
    const state = world.state(address) as MesosNodeState
    const isUp = world.status(address) === 'up'
    // A node that still follows an earlier leader will learn about the current leader.
    if (hasLeader && isUp && state.role !== 'master' && willLearnOfLeader(state, String(address), world)) return true
    if (state.role === 'agent') {
      if (hasLeader && agentIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    } else if (state.role === 'framework' && hasLeader) {
      if (frameworkIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    }
  }
  // A standby master will take over, and frameworks will then learn the status of their tasks.
  return !hasLeader && hasStandbyMaster(world) && hasUnfinishedTasks(world)
}

function hasTaskThatWillEnd(world: World<MesosNodeState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    return state?.role === 'agent' && world.status(address) === 'up' && state.tasks.some(({ timer }) => timer !== null)
  })
}

/** Returns whether a node still follows an earlier leader and will be notified of the current one. */
function willLearnOfLeader(
  { epoch }: AgentState | FrameworkState,
  name: string,
  world: World<MesosNodeState>,
): boolean {
  const master = leadingMasterState(world)
  const isPartitioned = areSeparatedByPartition(world.networkPartition, name, mesosLeaderOf(world))
  return epoch < master.epoch && master.calls < MAX_SILENT_ROUNDS && !isPartitioned
}

/** Returns whether the master and this agent still have state to reconcile. */
function agentIsUnsettled(
  name: string,
  state: AgentState,
  isUp: boolean,
  isWaiting: boolean,
  world: World<MesosNodeState>,
  master: MesosMasterState,
): boolean {
  const entry = master.agents[name]
  // If an agent does not re-register, the new master marks it dead after a timeout. The simulation must wait for that,
  // because only then can the agent's tasks run elsewhere.
  if (entry?.state === 'recovering' && hasUnfinishedTasks(world, name)) return true
  if (!isUp) return entry?.state === 'active'
  if (!state.registered) return state.tries < MAX_MESOS_SEND_ATTEMPTS
  if (state.updates.some(({ sent, framework }) => sent < MAX_MESOS_SEND_ATTEMPTS && world.status(framework) === 'up'))
    return true
  if (entry === undefined) return false
  if (entry.state === 'recovering') return entry.silent < MAX_SILENT_ROUNDS
  if (entry.state === 'lost') return isWaiting && entry.silent < MAX_SILENT_ROUNDS
  return entry.tasks.some((task) => task.state === 'staging' && task.missing < MAX_MESOS_SEND_ATTEMPTS)
}

/**
 * Returns whether the master and this framework still have state to reconcile: offers, suppress and revive requests,
 * tasks, or the framework's removal.
 */
function frameworkIsUnsettled(
  name: string,
  state: FrameworkState,
  isUp: boolean,
  isWaiting: boolean,
  world: World<MesosNodeState>,
  master: MesosMasterState,
): boolean {
  const entry = master.frameworks[name]
  if (isFrameworkRemoved(master, name)) {
    const isPartitioned = areSeparatedByPartition(world.networkPartition, name, mesosLeaderOf(world))
    return isUp && !isPartitioned && (entry?.silent ?? master.calls) < MAX_SILENT_ROUNDS
  }
  const open = master.offers.filter(({ framework }) => framework === name)
  if (!isUp) {
    if (entry === undefined) return false
    return entry.connected ? open.length > 0 && isWaiting : entry.failover_us !== null
  }
  if (!state.registered && state.tries < MAX_MESOS_SEND_ATTEMPTS) return true
  if (isWaitingForLocality(state)) return true
  if (entry?.state !== 'active' || entry.silent >= MAX_SILENT_ROUNDS) return false
  const expected = tasksAssumedActive(state, name)
  if (!isWaiting && expected.length === 0) return false
  const hasUndeliveredOffer = open.some(({ id }) => !state.offers.some((held) => held.id === id))
  return (
    !entry.connected ||
    entry.wishes !== state.wishes ||
    (hasUndeliveredOffer && offersMayHelp(world, master)) ||
    expected.some((task) => !isTaskPossiblyRunning(master, task) || didFrameworkMissTaskStart(master, task)) ||
    (master.scheduler?.kind === 'global' && !globalQueueHasAllTasksOf(master, master.scheduler, name, state))
  )
}

/** Returns whether a live framework has tasks that are waiting for resources. */
function hasWaitingTasks(world: World<MesosNodeState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    return state?.role === 'framework' && state.queue.length > 0 && world.status(address) === 'up'
  })
}

/**
 * Returns the tasks that the framework still expects to start or to end. Running tasks without a duration are excluded.
 */
export function unfinishedMesosTasks({ tasks }: FrameworkState): [string, FrameworkTask][] {
  return Object.entries(tasks).filter(
    ([, { state, duration_us }]) =>
      state === 'waiting' || state === 'staging' || (state === 'running' && duration_us !== null),
  )
}

/** Returns whether a live framework has unfinished tasks. If `agent` is given, only tasks on that agent count. */
function hasUnfinishedTasks(world: World<MesosNodeState>, agent?: string): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'framework' || world.status(address) !== 'up') return false
    return unfinishedMesosTasks(state).some(([, task]) => agent === undefined || task.agent === agent)
  })
}

/**
 * Returns whether more offers could still launch a task. This is assumed until too many offers in a row have gone
 * unused. It is assumed again when the user sends a command to a framework.
 */
function offersMayHelp(world: World<MesosNodeState>, master: MesosMasterState): boolean {
  const isInstructed = (name: string) => (world.state(name) as FrameworkState).instructed
  return !wereTooManyOffersUnused(master) || frameworksWantingOffers(master).some(isInstructed)
}

/**
 * Returns whether another offer will be made without further input: an open offer will time out, or a framework can
 * receive free resources.
 */
function mayOfferAgain(master: MesosMasterState): boolean {
  const frameworks = frameworksWantingOffers(master)
  if (master.offers.some(({ timer }) => timer !== null)) return true
  return activeAgents(master).some(
    ([agent, { free }]) =>
      isLargeEnoughToOffer(free) && frameworks.some((framework) => canOfferAgentTo(master, framework, agent)),
  )
}
