import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { formatAppUrl, getInitialUrlOfCopy, startAppCopy } from '../routing/appCopy.ts'
import type { CapturedScreen } from './captureScreen.ts'

interface CaptureOptions {
  /** Whether the picture leaves out the text, question or task beside the figure. */
  readonly omitsPanel?: boolean
  /** Whether the screen's question shows its answer. */
  readonly revealsAnswer?: boolean
}

export type LectureScreenCapturer = (
  lecture: LectureDocument,
  screen: LectureScreen,
  options?: CaptureOptions,
) => Promise<CapturedScreen>

/**
 * The copy of the app inside the iframe fires this event on the `<iframe>` element when it is ready. The event's
 * `detail` is the function that captures a screen.
 */
export const CAPTURE_READY_EVENT = 'capture-ready'

const START_TIMEOUT_ms = 60_000

/**
 * Starts a second copy of the app in an invisible iframe of the size of a projector. Slides therefore look the same on
 * every device, and the export cannot change the user's run, draft or browser history.
 */
export function openScreenCaptureIframe(): { readonly capture: LectureScreenCapturer; close(): void } {
  const frame = document.createElement('iframe')
  const url = formatAppUrl('preview=capture')
  frame.src = getInitialUrlOfCopy(url)
  frame.inert = true
  // Browsers do not paint an iframe that is hidden or off screen, so this one is tiny and transparent instead.
  Object.assign(frame.style, {
    position: 'fixed',
    inset: '0 auto auto 0',
    width: '1920px',
    height: '1080px',
    maxWidth: 'none',
    border: '0',
    opacity: '0',
    scale: '0.01',
    transformOrigin: '0 0',
  })
  let timer: ReturnType<typeof setTimeout> | undefined
  const started = new Promise<LectureScreenCapturer>((resolve, reject) => {
    frame.addEventListener(CAPTURE_READY_EVENT, (event) =>
      resolve((event as CustomEvent<LectureScreenCapturer>).detail),
    )
    const fail = () => reject(new Error('the app did not load. Check your connection, then try again.'))
    timer = setTimeout(fail, START_TIMEOUT_ms)
    document.body.append(frame)
    startAppCopy(frame.contentWindow, url).catch(reject)
  })
  // An export of text slides never captures a screen, so nothing else would handle a failed start.
  started.catch(() => undefined)
  return {
    capture: async (...request) => (await started)(...request),
    close() {
      clearTimeout(timer)
      frame.remove()
    },
  }
}
