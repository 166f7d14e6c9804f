import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { RaftViewModel } from './raftViewModel.ts'

/**
 * Leaves out the clients that have played no part yet. The action bar can still send their requests.
 *
 * @param hasClientColumn if set, the first client stays until a request is sent, so that the column is not empty.
 */
export function listRaftClientsToDraw(
  { frame, config: { clients } }: RaftViewModel,
  hasClientColumn: boolean,
  chosen?: Address,
): string[] {
  // During a partition, a client's side decides which servers it can reach.
  if (clients.length === 1 || frame.networkPartition) return [...clients]
  const senders =
    hasClientColumn && frame.operations.length === 0 ? [clients[0]] : frame.operations.map(({ node }) => node)
  return clients.filter((name) => senders.includes(name) || name === chosen || !isNodeUp(frame, name))
}
