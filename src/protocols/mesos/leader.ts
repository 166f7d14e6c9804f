import type { World } from '../../engine/kernel/world.ts'
import { MASTER, MAX_LEADERS, type MasterState, type MesosState } from './state.ts'

/** Returns the name of the most recent leader: the leading master with the highest epoch, even if it has crashed. */
export function leaderOf(world: World<MesosState>): string {
  const { masters } = world.state(MASTER) as MasterState
  const epochOf = (name: string) => {
    const { leading, epoch } = world.state(name) as MasterState
    return leading ? epoch : 0
  }
  return masters.reduce((latest, name) => (epochOf(name) > epochOf(latest) ? name : latest), MASTER)
}

/** Returns the state of the leading master, which holds the allocation state of the cluster. */
export function bookOf(world: World<MesosState>): MasterState {
  return world.state(leaderOf(world)) as MasterState
}

/** Returns whether a live standby master can take over when the leader fails. */
export function hasSuccessor(world: World<MesosState>): boolean {
  const { masters } = world.state(MASTER) as MasterState
  return masters.some((name) => {
    const { leading, epoch } = world.state(name) as MasterState
    return world.status(name) === 'up' && !leading && epoch < MAX_LEADERS
  })
}
