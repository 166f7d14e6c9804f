import { showErrorNotice } from '../../../store/notices.ts'
import { formatAppUrl, getInitialUrlOfCopy, startAppCopy } from '../../routing/appCopy.ts'

/** Identifies this window among the open windows of the app. */
export const BROWSER_WINDOW_ID = Math.random().toString(36).slice(2)

let speakerWindow: Window | null = null

/** Opens the speaker view in a new window, or brings that window to the front. */
export function openSpeakerView(): void {
  if (speakerWindow !== null && !speakerWindow.closed) return speakerWindow.focus()
  const url = formatAppUrl(`speaker=${BROWSER_WINDOW_ID}`)
  speakerWindow = window.open(getInitialUrlOfCopy(url), '_blank', 'popup,width=1440,height=900')
  if (import.meta.env.IS_SINGLE_FILE)
    startAppCopy(speakerWindow, url).catch((error: Error) => {
      speakerWindow?.close()
      showErrorNotice('Could not open the speaker view', [`It cannot start, because ${error.message}`])
    })
  if (speakerWindow !== null) return
  showErrorNotice('The browser blocked the speaker view', ['Allow pop-up windows for this page, then try again.'])
}
