import { use } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { SpaceTimeLane } from '../../../scene/timeline/spaceTimeLayout.ts'
import { laneOfNode } from '../../../scene/timeline/spaceTimeLayout.ts'
import { TimelineLaneProviderContext } from '../../narration/useNodeChipStyle.ts'

/**
 * Returns a function that gives the y coordinate of the timeline lane on which a node handles a message or timer. For a
 * node without a visible lane, the function gives `fallbackY`.
 */
export function useLaneYLookup(lanes: readonly SpaceTimeLane[], fallbackY: number) {
  const source = use(TimelineLaneProviderContext)
  return (node: Address | null | undefined, input: unknown): number =>
    lanes.find(({ address }) => address === laneOfNode(source, node, input))?.y ?? fallbackY
}
