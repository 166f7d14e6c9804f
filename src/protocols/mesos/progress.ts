import type { World } from '../../engine/kernel/world.ts'
import { separates } from '../../engine/network/partition.ts'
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

/** Rounds of heartbeats or reports without an answer after which a run does not wait for one any longer. */
const PATIENCE = 2 * MAX_TRIES

/**
 * Whether something is still going to happen that only background timers move: a task ends, a task finds a
 * place, a failure is noticed, a lost message is repeated. Every reason has an end: repetitions are counted,
 * and offers that came back often enough are not waited for, though the master goes on making them.
 */
export function unfinished(world: World<MesosState>): boolean {
  const master = bookOf(world)
  const isLed = master.leading && world.status(leaderOf(world)) === 'up'
  const isWaiting = hasWaitingTasks(world)
  for (const address of world.addresses) {
    const state = world.state(address) as MesosState
    const isUp = world.status(address) === 'up'
    // Who follows an earlier leader will hear of this one.
    if (isLed && isUp && state.role !== 'master' && willFollow(state, String(address), world)) return true
    if (state.role === 'agent') {
      if (isUp && state.tasks.some(({ timer }) => timer !== null)) return true
      if (isLed && agentIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    } else if (state.role === 'framework' && isLed) {
      if (frameworkIsUnsettled(String(address), state, isUp, isWaiting, world, master)) return true
    }
  }
  // Somebody who stands by is going to lead, and frameworks hear from it what became of their tasks.
  if (!isLed) return hasSuccessor(world) && hasUndoneTasks(world)
  return isWaiting && offersMayHelp(world, master) && mayOfferAgain(master)
}

/** Whether a node that takes an earlier master for the leader will hear of the one that leads. */
function willFollow({ epoch }: AgentState | FrameworkState, name: string, world: World<MesosState>): boolean {
  const master = bookOf(world)
  const isCut = separates(world.networkPartition, name, leaderOf(world))
  return epoch < master.epoch && master.calls < PATIENCE && !isCut
}

/** Whether the master and this agent still have to agree about something. */
function agentIsUnsettled(
  name: string,
  state: AgentState,
  isUp: boolean,
  isWaiting: boolean,
  world: World<MesosState>,
  master: MasterState,
): boolean {
  const entry = master.agents[name]
  // A new master gives up who does not come back; only then its tasks are lost, and run elsewhere.
  if (entry?.state === 'recovering' && hasUndoneTasks(world, name)) return true
  if (!isUp) return entry?.state === 'active'
  if (!state.registered) return state.tries < MAX_TRIES
  if (state.updates.some(({ sent, framework }) => sent < MAX_TRIES && world.status(framework) === 'up')) return true
  if (entry === undefined) return false
  if (entry.state === 'recovering') return entry.silent < PATIENCE
  if (entry.state === 'lost') return isWaiting && entry.silent < PATIENCE
  return entry.tasks.some((task) => task.state === 'staging' && task.missing < MAX_TRIES)
}

/** Whether the master and this framework still have to agree: about offers, wishes, tasks, or that it is gone. */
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
    const isCut = separates(world.networkPartition, name, leaderOf(world))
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

/** Whether a framework that is up has tasks that wait for a place. */
function hasWaitingTasks(world: World<MesosState>): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    return state?.role === 'framework' && state.queue.length > 0 && world.status(address) === 'up'
  })
}

/** Tasks that are to come to an end and have not, as far as their framework knows. */
export function undone({ tasks }: FrameworkState): [string, Task][] {
  return Object.entries(tasks).filter(
    ([, { state, duration_us }]) =>
      state === 'waiting' || state === 'staging' || (state === 'running' && duration_us !== null),
  )
}

/** Whether a framework that is up has tasks that are to come to an end, on this agent if one is given. */
function hasUndoneTasks(world: World<MesosState>, agent?: string): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    if (state?.role !== 'framework' || world.status(address) !== 'up') return false
    return undone(state).some(([, task]) => agent === undefined || task.agent === agent)
  })
}

/** Whether offers are not in vain, or may not be any longer: a user has told a framework something. */
function offersMayHelp(world: World<MesosState>, master: MasterState): boolean {
  const isInstructed = (name: string) => (world.state(name) as FrameworkState).instructed
  return !isInVain(master) || candidates(master).some(isInstructed)
}

/** Whether time alone brings another offer: an offer times out, or there is something to give and somebody to take it. */
function mayOfferAgain(master: MasterState): boolean {
  const takers = candidates(master)
  if (master.offers.some(({ timer }) => timer !== null)) return true
  return activeAgents(master).some(
    ([agent, { free }]) => usable(free) && takers.some((framework) => mayTake(master, framework, agent)),
  )
}
