import { createContext, use, useCallback } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { SharedLabViews } from '../../scene/sharedLabViews.ts'
import { getShownNodeStatus } from '../../scene/sharedLabViews.ts'
import { useSession } from '../../store/session/session.ts'

/** The views of the current lab. The page provides them. */
export const SharedLabViewsContext = createContext<SharedLabViews | undefined>(undefined)

/**
 * Returns a function that gives the style of a node's chip (its name in a small circle) for the node's current status.
 */
export function useNodeChipStyle(): (address: Address) => 'plain' | 'joining' | 'down' {
  const source = use(SharedLabViewsContext)
  const frame = useSession((session) => session.opened?.frame)
  return useCallback(
    (address) => {
      if (frame === undefined || source === undefined) return 'plain'
      const state = getShownNodeStatus(source, frame, address)
      return state === 'joining' ? 'joining' : state === 'down' ? 'down' : 'plain'
    },
    [frame, source],
  )
}
