import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'

const MAINTENANCE = new Set(['stabilize', 'reconcile', 'update', 'fixFingers', 'checkPredecessor', 'repair'])

/**
 * Returns true if a maintenance action targets a node that has not joined. The action is skipped, because such a node
 * has no routing state to maintain.
 */
export function shouldSkipMaintenanceAction<S>(
  action: ScenarioAction,
  world: World<S>,
  isMember: (state: S) => boolean,
): true | undefined {
  const state = MAINTENANCE.has(action.do) && action.node !== undefined ? world.state(action.node) : undefined
  return state !== undefined && !isMember(state) ? true : undefined
}
