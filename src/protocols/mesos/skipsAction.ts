import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { leadingMasterState } from './leader.ts'
import type { MesosAction } from './scenario/config.ts'
import { parseMesosAction } from './scenario/parseAction.ts'
import type { MesosNodeState } from './state.ts'

/**
 * Skips an accept or decline without an open offer, and the removal of a node that is not registered. See
 * `Protocol.script.skipsAction`.
 */
export function shouldSkipMesosAction(action: ScenarioAction, world: World<MesosNodeState>): true | undefined {
  const mesosAction = parseMesosAction(action)
  return mesosAction === undefined || hasTarget(mesosAction, world) ? undefined : true
}

function hasTarget(action: MesosAction, world: World<MesosNodeState>): boolean {
  const isRegistered = (entry: { readonly state: string } | undefined) =>
    entry !== undefined && entry.state !== 'removed'
  switch (action.do) {
    case 'accept':
      return offeredAgents(action.framework, world).length > 0
    case 'decline':
      return offeredAgents(action.framework, world).some((agent) => action.agents?.includes(agent) ?? true)
    case 'removeAgent':
      return isRegistered(leadingMasterState(world).agents[action.agent])
    case 'removeFramework':
      return isRegistered(leadingMasterState(world).frameworks[action.framework])
    default:
      return true
  }
}

function offeredAgents(framework: string, world: World<MesosNodeState>): string[] {
  const state = world.state(framework)
  return state?.role === 'framework' ? state.offers.flatMap(({ parts }) => parts.map(({ agent }) => agent)) : []
}
