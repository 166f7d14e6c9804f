import { registerSW } from 'virtual:pwa-register'
import { create } from 'zustand'
import { showInfoNotice } from '../../store/notices.ts'
import { isSlowOrMetered } from './connection.ts'
import { formatPrecacheName, isWholeSiteUrl, OPENED_FILES_WORKER_URL } from './workerMode.ts'

export type OfflineState =
  /** The app has not checked yet, or is about to start its download. */
  | 'unknown'
  /** The site is not served over HTTPS, or the browser or the server allows no offline copy. */
  | 'unavailable'
  | 'metered'
  | 'downloading'
  | 'failed'
  | 'ready'

export const useOfflineState = create<OfflineState>(() => 'unknown')

const setState = (state: OfflineState): void => useOfflineState.setState(state, true)

const cachesWholeSite = (worker: ServiceWorker | null | undefined): boolean => isWholeSiteUrl(worker?.scriptURL)

const PRECACHE = formatPrecacheName(new URL('.', document.baseURI).href)

export async function countDownloadedFiles(): Promise<number> {
  return (await caches.has(PRECACHE)) ? (await (await caches.open(PRECACHE)).keys()).length : 0
}

/** Downloads the whole site, or only keeps the opened files if the download could cost the user time or money. */
export async function prepareOfflineUse(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return setState('unavailable')
  try {
    const { active, installing } = (await navigator.serviceWorker.getRegistration()) ?? {}
    if ([active, installing].some(cachesWholeSite) || !isSlowOrMetered()) return downloadForOfflineUse()
    await navigator.serviceWorker.register(OPENED_FILES_WORKER_URL)
    // A later step of the opened lesson may need another font.
    await Promise.allSettled([...document.fonts].map((font) => font.load()))
    const loadedFiles = performance.getEntriesByType('resource').map(({ name }) => name)
    ;(await navigator.serviceWorker.ready).active?.postMessage([location.href, ...loadedFiles])
    setState('metered')
  } catch {
    setState('unavailable')
  }
}

/**
 * Registers the service worker for the whole site, and shows a notice when a new version is available. The page
 * never reloads automatically, even when another tab activates the new version, because the user may be giving a lecture.
 */
export function downloadForOfflineUse(): void {
  const update = registerSW({
    immediate: true,
    onRegisteredSW: (_url, registration) => (registration ? watchDownload(registration) : setState('unavailable')),
    onRegisterError: () => setState('failed'),
    onNeedRefresh() {
      // The end of the first download is no new version.
      const { controller } = navigator.serviceWorker
      if (controller && !cachesWholeSite(controller)) return void update()
      const lines = ['Reload to update. You will return to the same scenario and step.']
      const action = { label: 'Reload', run: () => void reloadIntoNewVersion(update) }
      showInfoNotice('A new version is available', lines, { action })
    },
    // This empty handler stops the library from reloading when another tab activates the new version.
    onNeedReload: () => {},
  })
}

/** A worker becomes active only after it has cached every file. */
function watchDownload(registration: ServiceWorkerRegistration): void {
  async function updateState(): Promise<void> {
    const { active, waiting, installing } = registration
    if (cachesWholeSite(active)) setState((await caches.has(PRECACHE)) ? 'ready' : 'unavailable')
    else setState(installing || waiting ? 'downloading' : 'failed')
  }
  const watch = () => {
    for (const worker of [registration.installing, registration.waiting])
      worker?.addEventListener('statechange', () => void updateState())
    void updateState()
  }
  registration.addEventListener('updatefound', watch)
  watch()
}

async function reloadIntoNewVersion(activateUpdate: () => Promise<void>): Promise<void> {
  const reload = () => location.reload()
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true })
  const registration = await navigator.serviceWorker.getRegistration()
  // If no version is waiting, another tab has already activated it, and the controller will not change again.
  if (registration?.waiting) await activateUpdate()
  else reload()
}
