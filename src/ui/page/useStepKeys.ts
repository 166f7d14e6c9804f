import { useEffect } from 'react'
import { type PageStepHandlers, registerPageStepHandlers } from '../../store/player/pageStepHandlers.ts'

/** Binds the step keys to `moves` while the calling component is mounted. A key whose move is missing does nothing. */
export function useStepKeys(moves: Partial<PageStepHandlers>): void {
  useEffect(() => registerPageStepHandlers(moves), [moves])
}
