import { isNodeUp } from '../../../engine/kernel/world.ts'
import { initialLeadingMasterState, isRemovedByMesosLeader, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { frameworkStateOf, type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import type { MesosAgentsAndFrameworks } from '../layout/stageLayout.ts'
import { listMesosToggles } from '../toggles.ts'
import { getActiveFrameworkStyles } from './frameworkStyle.ts'

/** Returns the frameworks and agents of a frame, which are the input of the layout. */
export function getMesosAgentsAndFrameworks(world: MesosWorld): MesosAgentsAndFrameworks {
  const agents = mesosNodesWithRole(world, 'agent')
    .filter(([name]) => world.status(name) !== 'stopped')
    .map(([name, { total }]) => ({ name, total }))
  const frameworks = [...getActiveFrameworkStyles(world).keys()]
  const tasks = frameworks.map((name) => Object.values(frameworkStateOf(world, name).tasks))
  const standbys = initialLeadingMasterState(world).masters.filter((name) => name !== mesosLeaderOf(world))
  return { frameworks, tasks, agents, standbys }
}

/** A node that the master has removed is still up until the master's message arrives. */
export const acceptsMesosActions = (world: MesosWorld, node: string): boolean =>
  isNodeUp(world, node) && !isRemovedByMesosLeader(world, node)

/** Returns the first framework whose offers the user answers, or undefined if there is none. */
export const findUserControlledFramework = (world: MesosWorld): string | undefined =>
  getMesosAgentsAndFrameworks(world).frameworks.find((name) => frameworkStateOf(world, name).policy === 'manual')

export function getMesosTogglesOfWorld(world: MesosWorld): ReturnType<typeof listMesosToggles> {
  const { agents, frameworks } = getMesosAgentsAndFrameworks(world)
  return listMesosToggles(
    agents.length,
    frameworks.map((name) => frameworkStateOf(world, name)),
  )
}
