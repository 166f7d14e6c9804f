import { useEffect } from 'react'
import { type PageNavigationHandlers, registerPageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'

/** Binds the step keys to `moves` while the calling component is mounted. A key whose move is missing does nothing. */
export function useTimelineKeyboardShortcuts(moves: Partial<PageNavigationHandlers>): void {
  useEffect(() => registerPageNavigationHandlers(moves), [moves])
}
