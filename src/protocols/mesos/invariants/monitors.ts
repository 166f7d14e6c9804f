import type { RunningWorld } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../../engine/run/invariantMonitor.ts'
import { leadingMasterState } from '../leader.ts'
import { NO_RESOURCES, type Resources } from '../resources.ts'
import type { AgentTrackedByMaster, MesosMasterState, MesosNodeState } from '../state.ts'
import { checkMasterRecordOfAgent, isAgentOverloaded, offeredResourcesByAgent } from './violations.ts'

/**
 * Creates invariant checks for runs in which node states are changed in place. `MesosViolationTracker` would need a
 * full copy of the master's state after every step, which is too slow.
 *
 * These checks detect changes with shallow copies instead. That is enough, because the master always replaces a
 * `Resources` object and never modifies it.
 */
export function createMesosInvariantMonitors(world: RunningWorld<MesosNodeState>): InvariantMonitors {
  const lastEntries = new Map<string, AgentTrackedByMaster & { readonly taskCount: number }>()
  let lastOffers: readonly unknown[] = []
  let offered: ReadonlyMap<string, Resources> = new Map()
  let checkedStep = -1
  let isUnbalanced = false
  let isOfferedTwice = false

  function checkAgent(name: string, entry: AgentTrackedByMaster | undefined): void {
    if (entry === undefined) return
    lastEntries.set(name, { ...entry, taskCount: entry.tasks.length })
    if (entry.state !== 'active') return
    const { isBalanced, isOfferedOnce } = checkMasterRecordOfAgent(entry, offered.get(name) ?? NO_RESOURCES, undefined)
    isUnbalanced ||= !isBalanced
    isOfferedTwice ||= !isOfferedOnce
  }

  function hasChanged(name: string, entry: AgentTrackedByMaster): boolean {
    const last = lastEntries.get(name)
    return (
      last?.free !== entry.free ||
      last.offered !== entry.offered ||
      last.allocated !== entry.allocated ||
      last.total !== entry.total ||
      last.state !== entry.state ||
      last.tasks !== entry.tasks ||
      last.taskCount !== entry.tasks.length
    )
  }

  function checkAllocationState(master: MesosMasterState): void {
    const offers = master.offers.map(({ parts }) => parts)
    if (offers.length !== lastOffers.length || offers.some((parts, i) => parts !== lastOffers[i])) {
      const before = offered
      lastOffers = offers
      offered = offeredResourcesByAgent(master)
      for (const name of new Set([...before.keys(), ...offered.keys()])) checkAgent(name, master.agents[name])
    }
    for (const name in master.agents) {
      const entry = master.agents[name] as AgentTrackedByMaster
      if (hasChanged(name, entry)) checkAgent(name, entry)
    }
  }

  /** Checks the allocation state at most once per step, for both monitors. */
  function update(state: MesosNodeState | undefined): void {
    if (state?.role !== 'master' || checkedStep === world.steps) return
    checkedStep = world.steps
    checkAllocationState(leadingMasterState(world))
  }

  return {
    NoAgentOverCapacity: {
      afterStep(node) {
        const state = world.state(node)
        update(state)
        return isUnbalanced || (state?.role === 'agent' && isNodeUp(world, node) && isAgentOverloaded(state))
      },
    },
    OneOfferAtATime: {
      afterStep(node) {
        update(world.state(node))
        return isOfferedTwice
      },
    },
  }
}
