import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { loadClusterSharingHistory } from './historyCache.ts'
import { clusterSharingUrlCodec } from './urlState.ts'

/** Returns the number of agents in each category and the number of waiting Hadoop tasks at the playhead's time. */
export async function computeClusterSharingPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { now_s, applied } = clusterSharingUrlCodec.read(urlState)
  const snapshot = (await loadClusterSharingHistory(applied, () => true))?.[now_s]
  return { ...snapshot?.counts, waiting: snapshot?.waiting }
}
