import { useEffect } from 'react'
import { whenIdle } from '../../store/whenIdle.ts'

let hasStarted = false

/** Prepares offline use once the first page is on screen and the browser is idle. */
export function useOfflinePreparation(isWanted: boolean): void {
  useEffect(() => {
    if (import.meta.env.IS_SINGLE_FILE || !isWanted || hasStarted) return
    hasStarted = true
    void whenFirstPageIsShown()
      .then(whenIdle)
      .then(() => import('./serviceWorker.ts'))
      .then(({ prepareOfflineUse }) => prepareOfflineUse())
      // If the connection has failed, the next visit tries again.
      .catch(() => {})
  }, [isWanted])
}

async function whenFirstPageIsShown(): Promise<void> {
  while (!document.querySelector('main[data-ready="true"]')) await new Promise((wake) => setTimeout(wake, 200))
  await document.fonts?.ready
}
