import type { ReactNode } from 'react'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { AGENT_USE_CATEGORIES } from './history.ts'
import { getSharingAreaPath } from './SharingAreaChart.tsx'
import { getAgentUseFill } from './styles.ts'
import { sharingUrl } from './urlState.ts'
import { loadSharingHistory } from './useHistories.ts'
import { SHARING_AGENT_COUNT, SHARING_END_s } from './workload.ts'

/** Draws each framework's number of agents over the whole run. */
export async function drawSharingThumbnail(rest: string, { width, height }: ElementSize): Promise<ReactNode> {
  const history = (await loadSharingHistory(sharingUrl.read(rest).applied, () => true)) ?? []
  const x = (at_s: number) => Math.round((Math.min(at_s, SHARING_END_s) / SHARING_END_s) * width)
  const y = (agents: number) => Math.round(height * (1 - agents / SHARING_AGENT_COUNT))
  return AGENT_USE_CATEGORIES.map((use) => (
    <path key={use} d={getSharingAreaPath(history, use, x, y)} fill={getAgentUseFill(use)} />
  ))
}
