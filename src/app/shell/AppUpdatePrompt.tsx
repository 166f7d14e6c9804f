import { useEffect } from 'react'
import { showInfoNotice } from '../../store/notices.ts'

/**
 * Registers the service worker for offline use and shows a notice when a new version is available. The page never
 * reloads automatically, even when another tab activates the new version, because the user may be giving a lecture.
 */
export function AppUpdatePrompt() {
  useEffect(() => {
    if (import.meta.env.PROD) void register()
  }, [])
  return null
}

let isRegistered = false

async function register(): Promise<void> {
  if (isRegistered) return
  isRegistered = true
  const { registerSW } = await import('virtual:pwa-register')
  const update = registerSW({
    onNeedRefresh() {
      const lines = ['Reload to update. You will return to the same scenario and step.']
      const action = { label: 'Reload', run: () => void reloadIntoNewVersion(update) }
      showInfoNotice('A new version is available', lines, { action })
    },
    // This empty handler stops the library from reloading when another tab activates the new version.
    onNeedReload: () => {},
  })
}

async function reloadIntoNewVersion(activateUpdate: () => Promise<void>): Promise<void> {
  const reload = () => location.reload()
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true })
  const registration = await navigator.serviceWorker.getRegistration()
  // If no version is waiting, another tab has already activated it, and the controller will not change again.
  if (registration?.waiting) await activateUpdate()
  else reload()
}
