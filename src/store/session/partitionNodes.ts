import type { Address } from '../../engine/kernel/role.ts'
import { showErrorNotice } from '../notices.ts'
import { performAction } from './performAction.ts'

/**
 * Partitions the nodes in `side` (a comma-separated list from a form) from all other nodes. Returns whether it
 * succeeded.
 */
export function performNetworkPartition(all: readonly Address[], side = ''): boolean {
  const names = new Set(side.split(','))
  const [chosen, rest] = [all.filter((id) => names.has(String(id))), all.filter((id) => !names.has(String(id)))]
  if (chosen.length > 0 && rest.length > 0) return performAction({ do: 'partition', groups: [rest, chosen] })
  const lines = [chosen.length === 0 ? 'Choose at least one node.' : 'Leave at least one node unselected.']
  showErrorNotice('A network partition needs nodes on both sides', lines)
  return false
}
