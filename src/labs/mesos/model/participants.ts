import type { World } from '../../../engine/kernel/world.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import type { MesosParticipants } from '../layout/stageLayout.ts'
import { getActiveFrameworkStyles } from './frameworkStyle.ts'

/** Returns the frameworks and agents of a frame, which are the input of the layout. */
export function getMesosParticipants(world: World<MesosNodeState>): MesosParticipants {
  const agents = world.addresses.flatMap((address) => {
    const state = world.state(address)
    const isHere = state?.role === 'agent' && world.status(address) !== 'stopped'
    return isHere ? [{ name: String(address), total: state.total }] : []
  })
  return { frameworks: [...getActiveFrameworkStyles(world).keys()], agents }
}
