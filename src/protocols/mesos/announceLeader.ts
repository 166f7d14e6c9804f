import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { initialLeadingMasterState, isPartitionedFromMesosLeader, leadingMasterState, mesosLeaderOf } from './leader.ts'
import type { MesosCommand } from './messages.ts'
import type { MesosNodeState } from './state.ts'
import type { MesosWorld } from './world.ts'

/**
 * In real Mesos, ZooKeeper tells every node which master leads. Here a new leader announces itself, but only to the nodes
 * that it knows. These commands stand in for ZooKeeper for any other node that was added during the run.
 */
export function announceLeaderToAddedNodes(world: MesosWorld): KernelInstruction<MesosCommand>[] | undefined {
  if (initialLeadingMasterState(world).masters.length === 1) return undefined
  const master = mesosLeaderOf(world)
  const { leading, epoch, registry, watchers } = leadingMasterState(world)
  if (!leading || epoch === 1 || !isNodeUp(world, master)) return undefined
  const isOverlooked = (name: string) => {
    const state = world.state(name) as MesosNodeState
    if (state.role === 'master' || state.master === master || state.epoch >= epoch) return false
    const isKnown =
      Object.hasOwn(registry.agents, name) || Object.hasOwn(registry.frameworks, name) || watchers.includes(name)
    return !isKnown && isNodeUp(world, name) && !isPartitionedFromMesosLeader(world, name)
  }
  return world.addresses
    .map(String)
    .filter(isOverlooked)
    .map((name) => createCommandInstruction(name, { do: 'followLeader', master, epoch }))
}
