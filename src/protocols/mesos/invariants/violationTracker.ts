import type { RunningWorld } from '../../../engine/kernel/world.ts'
import { changedTableKeys } from '../../../engine/record/sharedTable.ts'
import { leadingMasterState } from '../leader.ts'
import { NO_RESOURCES, type Resources } from '../resources.ts'
import type { FrameworkState, MesosMasterState, MesosNodeState } from '../state.ts'
import {
  agentStateIfLive,
  checkAgentEntry,
  findMesosViolations,
  hasEntries,
  isAgentOverloaded,
  isTaskUnstartedOrFailed,
  type MesosViolations,
  offeredResourcesByAgent,
} from './violations.ts'

/**
 * Tracks which nodes violate the invariants. After a step, it checks only the node that ran and the agents whose
 * entries changed at the master. It detects changes by comparing object references, so states must never be modified in
 * place.
 */
export class MesosViolationTracker implements MesosViolations {
  hasAgents: boolean
  hasTasks: boolean
  readonly overloaded: Set<string>
  readonly unbalanced: Set<string>
  readonly offeredTwice: Set<string>
  readonly outOfSync: Set<string>
  readonly waiting: Set<string>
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
    const { hasAgents, hasTasks, overloaded, unbalanced, offeredTwice, outOfSync, waiting } = findMesosViolations(world)
    this.hasAgents = hasAgents
    this.hasTasks = hasTasks
    this.overloaded = new Set(overloaded)
    this.unbalanced = new Set(unbalanced)
    this.offeredTwice = new Set(offeredTwice)
    this.outOfSync = new Set(outOfSync)
    this.waiting = new Set(waiting)
  }

  /** Checks the nodes that have changed since the last call. */
  update(): void {
    const touched = this.#world.touchedSince(this.#steps)
    this.#steps = this.#world.steps
    /** Agents whose checks against the master's allocation state may have a different result now. */
    const agents = new Set<string>()
    for (const address of touched) {
      const name = String(address)
      const state = this.#world.state(address)
      const isLive = this.#world.status(address) === 'up'
      if (state?.role === 'agent') {
        agents.add(name)
        setMembership(this.overloaded, name, isLive && isAgentOverloaded(state))
      }
      if (state?.role !== 'framework') continue
      setMembership(this.waiting, name, isLive && this.#hasUnstartedTask(name, state.tasks))
      this.hasTasks ||= hasEntries(state.tasks)
    }
    this.#collectChangedAgents(agents)
    for (const name of agents) this.#checkAgent(name)
  }

  /** Adds to `agents` each agent whose entry at the master, or whose resources in open offers, may have changed. */
  #collectChangedAgents(agents: Set<string>): void {
    const before = this.#master
    const now = leadingMasterState(this.#world)
    if (now === before) return
    this.#master = now
    if (now.agents !== before.agents) {
      this.hasAgents = hasEntries(now.agents)
      for (const name of Object.keys(now.agents)) if (now.agents[name] !== before.agents[name]) agents.add(name)
      // A new leader may not have entries for these agents yet.
      if (now.epoch !== before.epoch) for (const name in before.agents) agents.add(name)
    }
    if (now.offers !== before.offers) {
      for (const name of this.#offered.keys()) agents.add(name)
      this.#offered = offeredResourcesByAgent(now)
      for (const name of this.#offered.keys()) agents.add(name)
    }
  }

  #checkAgent(name: string): void {
    const entry = this.#master.agents[name]
    const checks =
      entry?.state === 'active'
        ? checkAgentEntry(entry, this.#offered.get(name) ?? NO_RESOURCES, agentStateIfLive(this.#world, name, entry))
        : undefined
    setMembership(this.unbalanced, name, checks?.isBalanced === false)
    setMembership(this.offeredTwice, name, checks?.isOfferedOnce === false)
    setMembership(this.outOfSync, name, checks?.isInSync === false)
  }

  /** Returns whether a framework has a task that has never run. It reads only the tasks that have changed. */
  #hasUnstartedTask(framework: string, tasks: FrameworkState['tasks']): boolean {
    const known = this.#unstartedTasks.get(framework)
    const names = known?.names ?? new Set<string>()
    for (const name of changedTableKeys(known?.tasks ?? {}, tasks))
      setMembership(names, name, isTaskUnstartedOrFailed(tasks[name]?.state))
    this.#unstartedTasks.set(framework, { tasks, names })
    return names.size > 0
  }
}

function setMembership(names: Set<string>, name: string, belongs: boolean): void {
  if (belongs) names.add(name)
  else names.delete(name)
}
