import { isNodeUp } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import { isFrameworkRemoved } from './master/allocationState.ts'
import { FIRST_MESOS_MASTER_NAME, MAX_MASTER_EPOCH, type MesosMasterState } from './state.ts'
import type { MesosWorld } from './world.ts'

/**
 * Returns the name of the most recently elected master, even if it has crashed. If several masters believe that they
 * are the leader, the one with the highest epoch is chosen.
 */
export function mesosLeaderOf(world: MesosWorld): string {
  const { masters } = initialLeadingMasterState(world)
  const epochOf = (name: string) => {
    const { leading, epoch } = world.state(name) as MesosMasterState
    return leading ? epoch : 0
  }
  return masters.reduce((latest, name) => (epochOf(name) > epochOf(latest) ? name : latest), FIRST_MESOS_MASTER_NAME)
}

/** Returns the state of the master that leads at the start of a run. In most scenarios, it is the only master. */
export const initialLeadingMasterState = (world: MesosWorld): MesosMasterState =>
  world.state(FIRST_MESOS_MASTER_NAME) as MesosMasterState

/** Returns whether a network partition separates a node from the leading master. */
export const isPartitionedFromMesosLeader = (world: MesosWorld, name: string): boolean =>
  areSeparatedByPartition(world.networkPartition, name, mesosLeaderOf(world))

export const isMesosLeaderUp = (world: MesosWorld): boolean => isNodeUp(world, mesosLeaderOf(world))

/** Returns the state of the leading master, which holds the allocation state of the cluster. */
export function leadingMasterState(world: MesosWorld): MesosMasterState {
  return world.state(mesosLeaderOf(world)) as MesosMasterState
}

/** Returns whether the master has removed an agent or a framework, which runs on until it is told to stop. */
export function isRemovedByMesosLeader(world: MesosWorld, name: string): boolean {
  const master = leadingMasterState(world)
  return master.registry.agents[name]?.state === 'removed' || isFrameworkRemoved(master, name)
}

/** Returns whether a live standby master can take over when the leader fails. */
export function hasStandbyMaster(world: MesosWorld): boolean {
  return initialLeadingMasterState(world).masters.some((name) => {
    const { leading, epoch } = world.state(name) as MesosMasterState
    return isNodeUp(world, name) && !leading && epoch < MAX_MASTER_EPOCH
  })
}
