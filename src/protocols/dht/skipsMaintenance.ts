import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'

const MAINTENANCE = new Set(['stabilize', 'reconcile', 'update', 'fixFingers', 'checkPredecessor', 'repair'])

/** A node that has not joined has no routing state to maintain. See `Protocol.script.skipsAction`. */
export function shouldSkipMaintenanceAction<S>(
  action: ScenarioAction,
  world: World<S>,
  isMember: (state: S) => boolean,
): true | undefined {
  const state = MAINTENANCE.has(action.do) && action.node !== undefined ? world.state(action.node) : undefined
  return state !== undefined && !isMember(state) ? true : undefined
}
