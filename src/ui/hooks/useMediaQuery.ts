import { useCallback, useMemo, useSyncExternalStore } from 'react'
import { BREAKPOINTS } from '../breakpoints.ts'

/** Returns whether a media query matches, and re-renders when that changes. */
export function useMediaQuery(query: string): boolean {
  // Creating a list parses the query, which is too slow for every render.
  const list = useMemo(() => matchMedia(query), [query])
  const subscribe = useCallback(
    (changed: () => void) => {
      list.addEventListener('change', changed)
      return () => list.removeEventListener('change', changed)
    },
    [list],
  )
  return useSyncExternalStore(subscribe, () => list.matches)
}

/** Matches a phone in either orientation. */
export const PHONE_MEDIA_QUERY = `${BREAKPOINTS.phone}, ${BREAKPOINTS.short} and ${BREAKPOINTS.medium}`
/** Matches a touch screen, where controls are larger. */
export const TOUCH_MEDIA_QUERY = '(pointer: coarse)'
