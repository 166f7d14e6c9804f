import { useNotices } from '../../store/notices.ts'

/** Identifies this window among the open windows of the app. */
export const NAME = Math.random().toString(36).slice(2)

let speaker: Window | null = null

/** Opens the speaker view in a new window, or brings that window to the front. */
export function openSpeaker(): void {
  if (speaker !== null && !speaker.closed) return speaker.focus()
  speaker = window.open(`?speaker=${NAME}`, '_blank', 'popup,width=1440,height=900')
  if (speaker !== null) return
  useNotices.getState().show({
    kind: 'error',
    title: 'The browser blocked the speaker view',
    lines: ['Allow pop-up windows for this page, then try again.'],
  })
}
