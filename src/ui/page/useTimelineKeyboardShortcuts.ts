import { useEffect } from 'react'
import { type PageNavigationHandlers, registerPageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'

/**
 * Makes the keyboard shortcuts for stepping, such as → and Home, call the handlers in `moves` while the component is
 * mounted.
 */
export function useTimelineKeyboardShortcuts(moves: Partial<PageNavigationHandlers>): void {
  useEffect(() => registerPageNavigationHandlers(moves), [moves])
}
