import { isNodeUp } from '../../../engine/kernel/world.ts'
import { updateSetMembership } from '../../collections.ts'
import { leadingMasterState } from '../leader.ts'
import { doOffersLockResources } from '../master/allocationState.ts'
import {
  addResources,
  NO_RESOURCES,
  type Resources,
  resourcesEqual,
  resourcesFit,
  sumOfferedResourcesByAgent,
  sumResources,
} from '../resources.ts'
import type { AgentState, AgentTrackedByMaster, FrameworkTask, MesosMasterState, MesosTaskAttempt } from '../state.ts'
import type { MesosWorld } from '../world.ts'

/** The names of the nodes that violate each invariant. */
export type MesosViolations = ReturnType<typeof findMesosViolations>

/**
 * Returns the total resources in open offers, by agent. In the shared-state architecture, offers do not lock resources,
 * so the map is empty.
 */
export function offeredResourcesByAgent(master: MesosMasterState): Map<string, Resources> {
  return sumOfferedResourcesByAgent(doOffersLockResources(master) ? master.offers : [])
}

export function isNonEmptyRecord(record: Readonly<Record<string, unknown>>): boolean {
  for (const _ in record) return true
  return false
}

export const isAgentOverloaded = ({ tasks, total }: AgentState): boolean => !resourcesFit(sumResources(tasks), total)

/** Returns whether a task is waiting for resources, is still being launched, or has failed. */
export const isTaskUnstartedOrFailed = (state: FrameworkTask['state'] | undefined): boolean =>
  state === 'waiting' || state === 'staging' || state === 'failed'

/** Checks an agent's entry in the master's allocation state. Callers pass only active agents. */
export function checkMasterRecordOfAgent(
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
function agentStateIfLive(world: MesosWorld, name: string, { session }: AgentTrackedByMaster) {
  const state = world.state(name)
  const isSameSession = isNodeUp(world, name) && state?.role === 'agent' && state.session === session
  return isSameSession ? state : undefined
}

/** Checks the master's entry for one agent, and adds the agent to the sets of violators or removes it from them. */
export function updateAgentViolations(
  found: Record<'unbalanced' | 'offeredTwice' | 'outOfSync', Set<string>>,
  world: MesosWorld,
  name: string,
  entry: AgentTrackedByMaster | undefined,
  offered: ReadonlyMap<string, Resources>,
): void {
  const checks =
    entry?.state === 'active'
      ? checkMasterRecordOfAgent(entry, offered.get(name) ?? NO_RESOURCES, agentStateIfLive(world, name, entry))
      : undefined
  updateSetMembership(checks?.isBalanced === false, found.unbalanced, name)
  updateSetMembership(checks?.isOfferedOnce === false, found.offeredTwice, name)
  updateSetMembership(checks?.isInSync === false, found.outOfSync, name)
}

/** Checks every node of the cluster against the invariants. */
export function findMesosViolations(world: MesosWorld) {
  const master = leadingMasterState(world)
  const found = {
    /** Whether the master knows any agent. If not, the invariants about agents have nothing to check. */
    hasAgents: isNonEmptyRecord(master.agents),
    /** Whether any framework has a task. If not, the invariant about tasks has nothing to check. */
    hasTasks: false,
    /** Live agents whose tasks use more than the agent's capacity. */
    overloaded: new Set<string>(),
    /** Agents whose allocated, offered and free resources at the master do not add up to their capacity. */
    unbalanced: new Set<string>(),
    /** Agents whose allocated and offered resources together exceed their capacity. */
    offeredTwice: new Set<string>(),
    /** Agents whose running tasks differ from the tasks that the master has recorded. */
    outOfSync: new Set<string>(),
    /** Live frameworks that have tasks that have never run. */
    waiting: new Set<string>(),
  }
  const offered = offeredResourcesByAgent(master)
  for (const [name, entry] of Object.entries(master.agents)) {
    updateAgentViolations(found, world, name, entry, offered)
  }
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role === 'framework' && isNonEmptyRecord(state.tasks)) found.hasTasks = true
    if (!isNodeUp(world, address)) continue
    if (state?.role === 'agent' && isAgentOverloaded(state)) found.overloaded.add(String(address))
    if (state?.role === 'framework' && Object.values(state.tasks).some((task) => isTaskUnstartedOrFailed(task.state)))
      found.waiting.add(String(address))
  }
  return found
}
