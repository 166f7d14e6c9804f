import { createContext, use, useCallback } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'
import { useSession } from '../../store/session/session.ts'

/** The current lab's `TimelineLaneProvider`, which reports the status of its nodes. The page provides it. */
export const TimelineLaneProviderContext = createContext<TimelineLaneProvider | undefined>(undefined)

/**
 * Returns a function that gives the style of a node's chip (its name in a small circle) for the node's current status.
 */
export function useNodeChipStyle(): (address: Address) => 'plain' | 'joining' | 'down' {
  const source = use(TimelineLaneProviderContext)
  const frame = useSession((session) => session.opened?.frame)
  return useCallback(
    (address) => {
      if (frame === undefined || source === undefined) return 'plain'
      const state = source.laneState(frame, address)
      return state === 'joining' ? 'joining' : state === 'down' ? 'down' : 'plain'
    },
    [frame, source],
  )
}
