import type { QuorumNodeName } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'

/** Returns the leader of a term. Leadership rotates through the key's replicas. */
export function getLeaderOfTerm(key: string, term: number, { replicasOf }: QuorumSettings): QuorumNodeName {
  const replicas = replicasOf(key)
  return replicas[(term - 1) % replicas.length] as QuorumNodeName
}
