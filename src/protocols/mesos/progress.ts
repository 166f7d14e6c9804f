import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import { believedOf } from './framework/heartbeat.ts'
import { waitsForInput } from './framework/waits.ts'
import { bookOf, hasSuccessor, leaderOf } from './leader.ts'
import { activeAgents, candidates, isRemoved } from './master/book.ts'
import { hasNotHeard, isAccountedFor } from './master/frameworks.ts'
import { isInVain } from './master/offering.ts'
import { usable } from './resources.ts'
import { mayTake } from './schedulers/allocate.ts'
import { knowsTasksOf } from './schedulers/global.ts'
import {
  type AgentState,
  type FrameworkState,
  MAX_TRIES,
  type MasterState,
  type MesosState,
  type Task,
} from './state.ts'

/** Number of unanswered heartbeats or missed reports after which the run stops waiting for a node. */
const PATIENCE = 2 * MAX_TRIES

/**
 * Returns whether the run must continue for an event that only background timers trigger: a task ending, a task being
 * placed, a failure being detected, or a lost message being resent. Every such condition is bounded: retries are
 * counted, and the run stops waiting for offers that repeatedly go unused, although the master keeps making them.
 */
export function unfinished(world: World<MesosState>): boolean {
  const master = bookOf(world)
  const isLed = master.leading && world.status(leaderOf(world)) === 'up'
  const isWaiting = hasWaitingTasks(world)
  for (const address of world.addresses) {
    const state = world.state(address) as MesosState
    const isUp = world.status(address) === 'up'
    // A node that still follows an earlier leader will learn about the current leader.
    if (isLed && isUp && state.role !== 'master' && willFollow(state, String(address), world)) return true
    if (state.role === 'agent') {
      if (isUp && state.tasks.some(({ timer }) => timer !== null)) return true
      if (isLed && agentIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    } else if (state.role === 'framework' && isLed) {
      if (frameworkIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    }
  }
  // A standby master will take over, and frameworks will then learn the status of their tasks.
  if (!isLed) return hasSuccessor(world) && hasUndoneTasks(world)
  return isWaiting && offersMayHelp(world, master) && mayOfferAgain(master)
}

/** Returns whether a node still follows an earlier leader and will be notified of the current one. */
function willFollow({ epoch }: AgentState | FrameworkState, name: string, world: World<MesosState>): boolean {
  const master = bookOf(world)
  const isCut = partitionSeparates(world.networkPartition, name, leaderOf(world))
  return epoch < master.epoch && master.calls < PATIENCE && !isCut
}

/** Returns whether the master and this agent still have state to reconcile. */
function agentIsUnsettled(
  name: string,
  state: AgentState,
  isUp: boolean,
  isWaiting: boolean,
  world: World<MesosState>,
  master: MasterState,
): boolean {
  const entry = master.agents[name]
  // A new master eventually marks dead an agent that does not re-register. Only then are the agent's tasks lost and run
  // elsewhere.
  if (entry?.state === 'recovering' && hasUndoneTasks(world, name)) return true
  if (!isUp) return entry?.state === 'active'
  if (!state.registered) return state.tries < MAX_TRIES
  if (state.updates.some(({ sent, framework }) => sent < MAX_TRIES && world.status(framework) === 'up')) return true
  if (entry === undefined) return false
  if (entry.state === 'recovering') return entry.silent < PATIENCE
  if (entry.state === 'lost') return isWaiting && entry.silent < PATIENCE
  return entry.tasks.some((task) => task.state === 'staging' && task.missing < MAX_TRIES)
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
  world: World<MesosState>,
  master: MasterState,
): boolean {
  const entry = master.frameworks[name]
  if (isRemoved(master, name)) {
    const isCut = partitionSeparates(world.networkPartition, name, leaderOf(world))
    return isUp && !isCut && (entry?.silent ?? master.calls) < PATIENCE
  }
  const open = master.offers.filter(({ framework }) => framework === name)
  if (!isUp) {
    if (entry === undefined) return false
    return entry.connected ? open.length > 0 && isWaiting : entry.failover_us !== null
  }
  if (!state.registered && state.tries < MAX_TRIES) return true
  if (waitsForInput(state)) return true
  if (entry?.state !== 'active' || entry.silent >= PATIENCE) return false
  const believed = believedOf(state, name)
  if (!isWaiting && believed.length === 0) return false
  const isUnheard = open.some(({ id }) => !state.offers.some((held) => held.id === id))
  return (
    !entry.connected ||
    entry.wishes !== state.wishes ||
    (isUnheard && offersMayHelp(world, master)) ||
    believed.some((task) => !isAccountedFor(master, task) || hasNotHeard(master, task)) ||
    (master.scheduler?.kind === 'global' && !knowsTasksOf(master, master.scheduler, name, state))
  )
}

/** Returns whether a live framework has tasks that are waiting for resources. */
function hasWaitingTasks(world: World<MesosState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    return state?.role === 'framework' && state.queue.length > 0 && world.status(address) === 'up'
  })
}

/**
 * Returns the tasks that the framework still expects to start or to end. Running tasks without a duration are excluded.
 */
export function undone({ tasks }: FrameworkState): [string, Task][] {
  return Object.entries(tasks).filter(
    ([, { state, duration_us }]) =>
      state === 'waiting' || state === 'staging' || (state === 'running' && duration_us !== null),
  )
}

/** Returns whether a live framework has unfinished tasks. If `agent` is given, only tasks on that agent count. */
function hasUndoneTasks(world: World<MesosState>, agent?: string): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'framework' || world.status(address) !== 'up') return false
    return undone(state).some(([, task]) => agent === undefined || task.agent === agent)
  })
}

/**
 * Returns whether more offers could lead to a launch: offers have not gone unused too often, or the user has just sent
 * a command to a framework.
 */
function offersMayHelp(world: World<MesosState>, master: MasterState): boolean {
  const isInstructed = (name: string) => (world.state(name) as FrameworkState).instructed
  return !isInVain(master) || candidates(master).some(isInstructed)
}

/**
 * Returns whether another offer will be made without further input: an open offer will time out, or a framework can
 * receive free resources.
 */
function mayOfferAgain(master: MasterState): boolean {
  const takers = candidates(master)
  if (master.offers.some(({ timer }) => timer !== null)) return true
  return activeAgents(master).some(
    ([agent, { free }]) => usable(free) && takers.some((framework) => mayTake(master, framework, agent)),
  )
}
