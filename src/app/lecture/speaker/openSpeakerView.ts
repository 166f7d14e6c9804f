import { showErrorNotice } from '../../../store/notices.ts'

/** Identifies this window among the open windows of the app. */
export const BROWSER_WINDOW_ID = Math.random().toString(36).slice(2)

let speakerWindow: Window | null = null

/** Opens the speaker view in a new window, or brings that window to the front. */
export function openSpeakerView(): void {
  if (speakerWindow !== null && !speakerWindow.closed) return speakerWindow.focus()
  speakerWindow = window.open(`?speaker=${BROWSER_WINDOW_ID}`, '_blank', 'popup,width=1440,height=900')
  if (speakerWindow !== null) return
  showErrorNotice('The browser blocked the speaker view', ['Allow pop-up windows for this page, then try again.'])
}
