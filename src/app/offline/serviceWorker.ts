import { registerSW } from 'virtual:pwa-register'
import { create } from 'zustand'
import { showInfoNotice } from '../../store/notices.ts'

/** This worker caches only the files that the user has opened. It replaces no other worker. */
const METERED_WORKER = 'cache-opened-files.js'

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

/** Only Chromium describes the connection. */
interface Connection {
  readonly saveData?: boolean
  readonly type?: string
  readonly effectiveType?: string
}

function isSlowOrMetered(): boolean {
  const { saveData, type, effectiveType = '4g' } = (navigator as { connection?: Connection }).connection ?? {}
  return saveData === true || type === 'cellular' || effectiveType !== '4g' || hasLoadedSlowly()
}

const SLOW_BITS_PER_MS = 2000
/** A smaller file arrives in one burst, which says nothing about the bandwidth. */
const MIN_TIMED_BYTES = 30_000

/** Whether even the fastest large file arrived at less than 2 Mbit/s. Every browser reports these times. */
function hasLoadedSlowly(): boolean {
  const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
  const rates = files
    .filter(({ transferSize }) => transferSize >= MIN_TIMED_BYTES)
    .map(({ transferSize, responseStart, responseEnd }) => (8 * transferSize) / (responseEnd - responseStart))
  return rates.length > 0 && Math.max(...rates) < SLOW_BITS_PER_MS
}

const isMeteredWorker = (worker: ServiceWorker | null | undefined) =>
  worker?.scriptURL.endsWith(METERED_WORKER) === true

const PRECACHE = `workbox-precache-v2-${new URL('.', document.baseURI)}`

export async function countDownloadedFiles(): Promise<number> {
  return (await caches.has(PRECACHE)) ? (await (await caches.open(PRECACHE)).keys()).length : 0
}

/** Downloads the whole site, or only keeps the opened files if the download could cost the user time or money. */
export async function prepareOfflineUse(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return setState('unavailable')
  try {
    const { active, installing } = (await navigator.serviceWorker.getRegistration()) ?? {}
    const hasWholeSite = [active, installing].some((worker) => worker && !isMeteredWorker(worker))
    if (hasWholeSite || !isSlowOrMetered()) return downloadForOfflineUse()
    await navigator.serviceWorker.register(METERED_WORKER)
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
 * Registers the service worker that caches the whole site, and shows a notice when a new version is available. The page
 * never reloads automatically, even when another tab activates the new version, because the user may be giving a lecture.
 */
export function downloadForOfflineUse(): void {
  const update = registerSW({
    immediate: true,
    onRegisteredSW: (_url, registration) => (registration ? watchDownload(registration) : setState('unavailable')),
    onRegisterError: () => setState('failed'),
    onNeedRefresh() {
      // The end of the first download is no new version.
      if (isMeteredWorker(navigator.serviceWorker.controller)) return void update()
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
    if (active && !isMeteredWorker(active)) setState((await caches.has(PRECACHE)) ? 'ready' : 'unavailable')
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
