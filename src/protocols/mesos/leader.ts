import type { World } from '../../engine/kernel/world.ts'
import { FIRST_MESOS_MASTER, MAX_MASTER_EPOCH, type MesosMasterState, type MesosNodeState } from './state.ts'

/**
 * Returns the name of the most recently elected master, even if it has crashed. If several masters believe that they
 * are the leader, the one with the highest epoch is chosen.
 */
export function mesosLeaderOf(world: World<MesosNodeState>): string {
  const { masters } = world.state(FIRST_MESOS_MASTER) as MesosMasterState
  const epochOf = (name: string) => {
    const { leading, epoch } = world.state(name) as MesosMasterState
    return leading ? epoch : 0
  }
  return masters.reduce((latest, name) => (epochOf(name) > epochOf(latest) ? name : latest), FIRST_MESOS_MASTER)
}

/** Returns the state of the leading master, which holds the allocation state of the cluster. */
export function leadingMasterState(world: World<MesosNodeState>): MesosMasterState {
  return world.state(mesosLeaderOf(world)) as MesosMasterState
}

/** Returns whether a live standby master can take over when the leader fails. */
export function hasStandbyMaster(world: World<MesosNodeState>): boolean {
  const { masters } = world.state(FIRST_MESOS_MASTER) as MesosMasterState
  return masters.some((name) => {
    const { leading, epoch } = world.state(name) as MesosMasterState
    return world.status(name) === 'up' && !leading && epoch < MAX_MASTER_EPOCH
  })
}
