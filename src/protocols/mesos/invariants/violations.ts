import type { World } from '../../../engine/kernel/world.ts'
import { leadingMasterState } from '../leader.ts'
import { doOffersLockResources } from '../master/allocationState.ts'
import { addResources, NO_RESOURCES, type Resources, resourcesEqual, resourcesFit, sumResources } from '../resources.ts'
import type {
  AgentState,
  AgentTrackedByMaster,
  FrameworkState,
  MesosMasterState,
  MesosNodeState,
  MesosTaskAttempt,
} from '../state.ts'

/** The names of the nodes that violate each invariant. */
export interface MesosViolations {
  /**
   * `hasAgents`: whether the master knows any agent. `hasTasks`: whether any framework has a task. If not, the
   * invariants about agents or tasks have nothing to check.
   */
  readonly hasAgents: boolean
  readonly hasTasks: boolean
  /** Live agents whose tasks use more than the agent's capacity. */
  readonly overloaded: ReadonlySet<string>
  /** Agents whose allocated, offered and free resources at the master do not add up. */
  readonly unbalanced: ReadonlySet<string>
  /** Agents whose allocated and offered resources together exceed their capacity. */
  readonly offeredTwice: ReadonlySet<string>
  /** Agents whose running tasks differ from the tasks that the master has recorded. */
  readonly outOfSync: ReadonlySet<string>
  /** Live frameworks that have tasks that have never run. */
  readonly waiting: ReadonlySet<string>
}

/**
 * Returns the total resources in open offers, by agent. In the shared-state architecture, offers do not lock resources,
 * so the map is empty.
 */
export function offeredResourcesByAgent(master: MesosMasterState): Map<string, Resources> {
  const offered = new Map<string, Resources>()
  if (!doOffersLockResources(master)) return offered
  for (const { parts } of master.offers) {
    for (const { agent, ...part } of parts) offered.set(agent, addResources(offered.get(agent) ?? NO_RESOURCES, part))
  }
  return offered
}

export function hasEntries(record: Readonly<Record<string, unknown>>): boolean {
  for (const _ in record) return true
  return false
}

export const isAgentOverloaded = ({ tasks, total }: AgentState): boolean => !resourcesFit(sumResources(tasks), total)

/** Returns whether a task is waiting for resources, is still being launched, or has failed. */
export const isTaskUnstartedOrFailed = (state: FrameworkState['tasks'][string]['state'] | undefined): boolean =>
  state === 'waiting' || state === 'staging' || state === 'failed'

/** Checks an agent's entry in the master's allocation state. Callers pass only active agents. */
export function checkAgentEntry(
  entry: AgentTrackedByMaster,
  offered: Resources,
  agentState: AgentState | undefined,
): { isBalanced: boolean; isOfferedOnce: boolean; isInSync: boolean } {
  const { total, allocated, free, tasks } = entry
  const held = sumResources(tasks)
  return {
    isBalanced:
      resourcesEqual(total, addResources(addResources(allocated, entry.offered), free)) &&
      resourcesEqual(allocated, held) &&
      resourcesEqual(entry.offered, offered) &&
      resourcesFit(NO_RESOURCES, free),
    isOfferedOnce: resourcesFit(addResources(held, offered), total),
    isInSync: agentState === undefined || attemptsKey(tasks) === attemptsKey(agentState.tasks),
  }
}

const attemptsKey = (tasks: readonly MesosTaskAttempt[]) =>
  tasks
    .map(({ framework, task, attempt }) => `${framework}/${task}/${attempt}`)
    .sort()
    .join()

/**
 * Returns the agent's own state. Returns undefined if the agent is down, or if it has restarted and the master's entry
 * still describes the time before the restart.
 */
export function agentStateIfLive(world: World<MesosNodeState>, name: string, { session }: AgentTrackedByMaster) {
  const state = world.state(name)
  const isSameSession = world.status(name) === 'up' && state?.role === 'agent' && state.session === session
  return isSameSession ? state : undefined
}

/** Checks the whole cluster, in time proportional to the number of agents, tasks and offer parts. */
export function findMesosViolations(world: World<MesosNodeState>): MesosViolations {
  const master = leadingMasterState(world)
  const found = {
    hasAgents: hasEntries(master.agents),
    hasTasks: false,
    overloaded: new Set<string>(),
    unbalanced: new Set<string>(),
    offeredTwice: new Set<string>(),
    outOfSync: new Set<string>(),
    waiting: new Set<string>(),
  }
  const offered = offeredResourcesByAgent(master)
  for (const [name, entry] of Object.entries(master.agents)) {
    if (entry.state !== 'active') continue
    const checks = checkAgentEntry(entry, offered.get(name) ?? NO_RESOURCES, agentStateIfLive(world, name, entry))
    if (!checks.isBalanced) found.unbalanced.add(name)
    if (!checks.isOfferedOnce) found.offeredTwice.add(name)
    if (!checks.isInSync) found.outOfSync.add(name)
  }
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role === 'framework' && hasEntries(state.tasks)) found.hasTasks = true
    if (world.status(address) !== 'up') continue
    if (state?.role === 'agent' && isAgentOverloaded(state)) found.overloaded.add(String(address))
    if (state?.role === 'framework' && Object.values(state.tasks).some((task) => isTaskUnstartedOrFailed(task.state)))
      found.waiting.add(String(address))
  }
  return found
}
