import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { FrameworkState, MesosNodeState } from './state.ts'

/** The state of all masters, agents and frameworks at one moment. */
export type MesosWorld = World<MesosNodeState>

type NodeRole = MesosNodeState['role']
type StateOf<Role extends NodeRole> = Extract<MesosNodeState, { role: Role }>

export const frameworkStateOf = (world: MesosWorld, name: Address): FrameworkState =>
  world.state(name) as FrameworkState

/** Returns the name and state of every master, agent or framework, including crashed and removed nodes. */
export function mesosNodesWithRole<Role extends NodeRole>(world: MesosWorld, role: Role): [string, StateOf<Role>][] {
  return world.addresses
    .filter((address) => world.state(address)?.role === role)
    .map((address) => [String(address), world.state(address) as StateOf<Role>])
}

/** Returns whether a node that is up and has the given role meets the condition. */
export function hasLiveMesosNodeWhere<Role extends NodeRole>(
  world: MesosWorld,
  role: Role,
  condition: (state: StateOf<Role>) => boolean,
): boolean {
  return world.addresses.some((address) => {
    const state = world.state(address)
    return state?.role === role && isNodeUp(world, address) && condition(state as StateOf<Role>)
  })
}
