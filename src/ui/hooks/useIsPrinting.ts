import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { listenToWindow } from '../dom/listenToWindow.ts'
import { useMediaQuery } from './useMediaQuery.ts'

/** Whether the page is being printed. A browser lays out the sheet right after its event, so React cannot wait. */
export function useIsPrinting(): boolean {
  const [isBetweenEvents, setIsBetweenEvents] = useState(false)
  useEffect(
    () =>
      listenToWindow({
        beforeprint: () => flushSync(() => setIsBetweenEvents(true)),
        afterprint: () => setIsBetweenEvents(false),
      }),
    [],
  )
  return useMediaQuery('print') || isBetweenEvents
}
