import { useEffect, useEffectEvent } from 'react'
import { type RequestToOpenMenu, sendRequestToOpenMenu, usePendingRequestToOpenMenu } from '../../store/menuRequest.ts'

/**
 * A menu opens this long after it was requested. It is placed next to a node or message, so the page must draw the step
 * first.
 */
const LAYOUT_DELAY_ms = 80

/** Passes each request for a menu to `open`, which returns whether it has opened the menu. */
export function useHandleRequestToOpenMenu(open: (request: RequestToOpenMenu) => boolean): void {
  const request = usePendingRequestToOpenMenu((state) => state.request)
  const tryToOpen = useEffectEvent(open)
  useEffect(() => {
    if (request === undefined) return
    const timer = setTimeout(() => tryToOpen(request) && sendRequestToOpenMenu(undefined), LAYOUT_DELAY_ms)
    return () => clearTimeout(timer)
  }, [request])
}
