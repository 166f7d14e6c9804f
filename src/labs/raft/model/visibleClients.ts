import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { RaftViewModel } from './raftViewModel.ts'

/** Leaves out the clients that have played no part yet. The action bar can still send their requests. */
export function listRaftClientsToDraw({ frame, config: { clients } }: RaftViewModel, chosen?: Address): string[] {
  // During a partition, a client's side decides which servers it can reach.
  if (clients.length === 1 || frame.networkPartition) return [...clients]
  const senders = frame.operations.map(({ node }) => node)
  return clients.filter((name) => senders.includes(name) || name === chosen || !isNodeUp(frame, name))
}
