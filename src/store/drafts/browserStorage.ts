import { isAppCopyIframe } from '../embedded.ts'
import { type Notice, useNotices } from '../notices.ts'

export type TextStorage = Pick<Storage, 'length' | 'key' | 'getItem' | 'setItem' | 'removeItem'>

/** Tells the user what a reload will lose. */
export type StorageRefusalNotice = Pick<Notice, 'kind' | 'title' | 'lines'>

const DEFAULT_NOTICE: StorageRefusalNotice = {
  kind: 'info',
  title: 'The browser cannot store this change',
  lines: ['The browser’s storage is full or blocked. You can continue, but a reload clears the change.'],
}

let noticeId = 0

/** The only function that writes to the browser's storage. If the write is refused, it shows a notice and returns false. */
export function writeToStorage(
  storage: () => TextStorage,
  key: string,
  text: string,
  notice: StorageRefusalNotice | 'alreadyShown' = DEFAULT_NOTICE,
): boolean {
  // A preview only repeats what another page shows, so it must not change the user's work or progress.
  if (isAppCopyIframe) return true
  try {
    storage().setItem(key, text)
    return true
  } catch {
    const { notices, dismiss, show } = useNotices.getState()
    // One action can write several values. It gets one notice, and a specific notice is better than the default.
    if (notice === 'alreadyShown' || (notice === DEFAULT_NOTICE && notices.some(({ id }) => id === noticeId)))
      return false
    dismiss(noticeId)
    noticeId = show(notice)
    return false
  }
}

/** Whether the browser refuses every value, unlike a storage that is nearly full. */
export function isStorageBlocked(): boolean {
  const key = 'clusterscope.probe'
  if (!writeToStorage(() => localStorage, key, '', 'alreadyShown')) return true
  localStorage.removeItem(key)
  return false
}

let isPersistenceRequested = false

/**
 * Asks the browser not to delete the site's storage when the disk runs low. Firefox shows a prompt, so call this only
 * when the user saves own work.
 */
export function requestPersistentStorage(): void {
  if (isPersistenceRequested) return
  isPersistenceRequested = true
  // The method is missing on plain HTTP and in some browsers. The work is stored even if the request fails.
  globalThis.navigator?.storage?.persist?.().catch(() => {})
}
