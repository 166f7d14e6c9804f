import { performAction } from '../../store/session/performAction.ts'

/**
 * Runs one round of maintenance on every live node in turn. This repairs the routing tables after joins and crashes.
 */
export function runMaintenanceOnAllNodes(): boolean {
  return performAction({ do: 'maintain', rounds: 1 })
}
