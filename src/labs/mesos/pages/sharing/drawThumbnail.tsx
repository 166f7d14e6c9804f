import type { ReactNode } from 'react'
import { loadClusterSharingHistory } from '../../../../page-models/mesos/sharing/historyCache.ts'
import { clusterSharingUrlCodec } from '../../../../page-models/mesos/sharing/urlState.ts'
import {
  CLUSTER_SHARING_DURATION_s,
  SHARED_CLUSTER_AGENT_COUNT,
} from '../../../../page-models/mesos/sharing/workload.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { AgentUsageAreas } from './ClusterSharingChart.tsx'

/** Draws each framework's number of agents over the whole run. */
export async function drawClusterSharingThumbnail(rest: string, { width, height }: ElementSize): Promise<ReactNode> {
  const history = (await loadClusterSharingHistory(clusterSharingUrlCodec.read(rest).applied, () => true)) ?? []
  const x = (at_s: number) =>
    Math.round((Math.min(at_s, CLUSTER_SHARING_DURATION_s) / CLUSTER_SHARING_DURATION_s) * width)
  const y = (agents: number) => Math.round(height * (1 - agents / SHARED_CLUSTER_AGENT_COUNT))
  return <AgentUsageAreas history={history} x={x} y={y} />
}
