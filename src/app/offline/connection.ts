import { isWholeSiteUrl } from './workerMode.ts'

interface Connection {
  readonly saveData?: boolean
  readonly type?: string
  readonly effectiveType?: string
}

/** Only Chromium describes the connection. In other browsers, every phone and tablet may be using mobile data. */
export function isSlowOrMetered(): boolean {
  const { connection } = navigator as { connection?: Connection }
  if (connection === undefined) return matchMedia('(pointer: coarse)').matches
  const { saveData, type, effectiveType = '4g' } = connection
  return saveData === true || type === 'cellular' || effectiveType !== '4g'
}

/** Whether code may load before the user asks for it. A browser may not repeat an import that failed while offline. */
export const canLoadInAdvance = (): boolean =>
  import.meta.env.IS_SINGLE_FILE === true ||
  isWholeSiteUrl(navigator.serviceWorker?.controller?.scriptURL) ||
  (navigator.onLine && !isSlowOrMetered())
