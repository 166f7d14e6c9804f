import type { Name } from '../messages.ts'
import type { Quorum } from '../quorum.ts'

/** Returns the leader of a term. Leadership rotates through the key's replicas. */
export function leaderOf(key: string, term: number, { replicasOf }: Quorum): Name {
  const replicas = replicasOf(key)
  return replicas[(term - 1) % replicas.length] as Name
}
