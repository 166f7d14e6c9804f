import type { RunningWorld } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { findChangedRecordKeys } from '../../../engine/record/changedRecordKeys.ts'
import { updateSetMembership } from '../../collections.ts'
import { leadingMasterState } from '../leader.ts'
import type { Resources } from '../resources.ts'
import type { FrameworkState, MesosMasterState, MesosNodeState } from '../state.ts'
import {
  findMesosViolations,
  isAgentOverloaded,
  isNonEmptyRecord,
  isTaskUnstartedOrFailed,
  type MesosViolations,
  offeredResourcesByAgent,
  updateAgentViolations,
} from './violations.ts'

/**
 * Tracks which nodes violate the invariants. After a step, it checks only the node that ran and the agents whose
 * entries changed at the master. It detects changes by comparing object references, so states must never be modified in
 * place.
 */
export class MesosViolationTracker {
  readonly found: MesosViolations
  readonly #world: RunningWorld<MesosNodeState>
  #steps: number
  #master: MesosMasterState
  #offered: ReadonlyMap<string, Resources>
  /** For each framework, its tasks at the last check and the names of those that had never run. */
  readonly #unstartedTasks = new Map<string, { tasks: FrameworkState['tasks']; names: Set<string> }>()

  constructor(world: RunningWorld<MesosNodeState>) {
    this.#world = world
    this.#steps = world.steps
    this.#master = leadingMasterState(world)
    this.#offered = offeredResourcesByAgent(this.#master)
    this.found = findMesosViolations(world)
  }

  /** Checks the nodes that have changed since the last call. */
  update(): void {
    const touched = this.#world.touchedSince(this.#steps)
    this.#steps = this.#world.steps
    // The agents to check again, because their own state or the master's entry for them has changed.
    const agents = new Set<string>()
    for (const address of touched) {
      const name = String(address)
      const state = this.#world.state(address)
      const isLive = isNodeUp(this.#world, address)
      if (state?.role === 'agent') {
        agents.add(name)
        updateSetMembership(isLive && isAgentOverloaded(state), this.found.overloaded, name)
      }
      if (state?.role !== 'framework') continue
      updateSetMembership(isLive && this.#hasUnstartedTask(name, state.tasks), this.found.waiting, name)
      this.found.hasTasks ||= isNonEmptyRecord(state.tasks)
    }
    this.#collectChangedAgents(agents)
    for (const name of agents)
      updateAgentViolations(this.found, this.#world, name, this.#master.agents[name], this.#offered)
  }

  /** Adds to `agents` each agent whose entry at the master, or whose resources in open offers, may have changed. */
  #collectChangedAgents(agents: Set<string>): void {
    const before = this.#master
    const now = leadingMasterState(this.#world)
    if (now === before) return
    this.#master = now
    if (now.agents !== before.agents) {
      this.found.hasAgents = isNonEmptyRecord(now.agents)
      for (const name of Object.keys(now.agents)) if (now.agents[name] !== before.agents[name]) agents.add(name)
      // After a leader change, also check the agents that only the old leader knew, so that their old violations are
      // cleared.
      if (now.epoch !== before.epoch) for (const name in before.agents) agents.add(name)
    }
    if (now.offers !== before.offers) {
      for (const name of this.#offered.keys()) agents.add(name)
      this.#offered = offeredResourcesByAgent(now)
      for (const name of this.#offered.keys()) agents.add(name)
    }
  }

  /** Returns whether a framework has a task that has never run. It reads only the tasks that have changed. */
  #hasUnstartedTask(framework: string, tasks: FrameworkState['tasks']): boolean {
    const known = this.#unstartedTasks.get(framework)
    const names = known?.names ?? new Set<string>()
    for (const name of findChangedRecordKeys(known?.tasks ?? {}, tasks))
      updateSetMembership(isTaskUnstartedOrFailed(tasks[name]?.state), names, name)
    this.#unstartedTasks.set(framework, { tasks, names })
    return names.size > 0
  }
}
