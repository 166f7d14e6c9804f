import { useEffect, useRef } from 'react'
import { type MenuRequest, requestMenu, useMenuRequest } from '../../store/menuRequest.ts'

/** Time for the page to draw the step first, because a menu opens next to its node or message. */
const LAYOUT_DELAY_ms = 80

/** Passes each request for a menu to `open`, which returns whether it has opened the menu. */
export function useRequestedMenu(open: (request: MenuRequest) => boolean): void {
  const request = useMenuRequest((state) => state.request)
  const latest = useRef(open)
  useEffect(() => {
    latest.current = open
  })
  useEffect(() => {
    if (request === undefined) return
    const timer = setTimeout(() => latest.current(request) && requestMenu(undefined), LAYOUT_DELAY_ms)
    return () => clearTimeout(timer)
  }, [request])
}
