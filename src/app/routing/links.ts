import { useEffect } from 'react'
import type { Lab } from '../../labs/lab.ts'
import { isLecturePreviewIframe } from '../../store/embedded.ts'
import { navigateToPath, setBeforeNavigationCallback } from './openPath.ts'
import { formatPagePath } from './pagePath.ts'
import { startNavigation } from './pendingNavigation.ts'
import type { LectureUrlHandlers } from './UrlPathOpener.ts'
import { UrlSync } from './UrlSync.ts'

let sync: UrlSync | undefined

/** Opens the current URL and then keeps the URL in sync with the page. Call it once, in the top-level component. */
export function useUrlSync(labs: readonly Lab[], lectures?: LectureUrlHandlers): void {
  useEffect(() => {
    // A lecture preview must not change the URL, because its iframe shares the browser history with the parent window.
    if (isLecturePreviewIframe) return
    const started = new UrlSync(labs, lectures)
    sync = started
    setBeforeNavigationCallback(() => started.writer.flush())
    const stop = started.start()
    return () => {
      stop()
      sync = undefined
      setBeforeNavigationCallback(undefined)
    }
  }, [labs, lectures])
}

export const openBuiltInScenario = (lab: string, name: string): void => navigateToPath(`/${lab}/${name}`)

/** Opens a page of a lab. `rest` is the state that the page keeps in the URL. */
export const openLabPage = (lab: string, id: string, rest = ''): void =>
  navigateToPath(formatPagePath({ kind: 'lab', lab, id, rest }))

/**
 * Calls `show`, which opens another run or page, without adding a browser history entry. `isCurrent` returns false once
 * a newer navigation has started.
 */
export const navigateWithoutHistoryEntry = (show: (isCurrent: () => boolean) => Promise<void>): Promise<void> =>
  startNavigation((isCurrent) => sync?.opener.navigateWithoutHistoryEntry(() => show(isCurrent)) ?? show(isCurrent))

/** Makes the Back button return to the current view after a `navigateWithoutHistoryEntry`. */
export function addHistoryEntry(): void {
  sync?.writer.flush()
  if (sync !== undefined) history.pushState(null, '', location.href)
}

/** Makes the URL match the screen at once, unless a navigation is about to replace the screen. */
export function writeCurrentViewToUrl(): void {
  if (sync && !sync.opener.isLoading && !sync.opener.isReplacingView && !sync.writer.hasUrlChanged())
    sync.writer.writeCurrentView()
}

/** Saves the state of a lab page in the URL without adding a history entry. */
export function savePageStateInUrl(lab: string, id: string, rest: string): void {
  sync?.writer.savePageState(lab, id, rest)
}
