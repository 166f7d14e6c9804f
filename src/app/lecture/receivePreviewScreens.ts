import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { hasScreen } from './lectureScreens.ts'
import { showLectureScreen } from './presentLecture.ts'

export interface LecturePreviewMessage {
  readonly kind: 'lecture-preview'
  readonly lecture: LectureDocument
  readonly screen: LectureScreen
}

/**
 * Runs inside the iframe of `LectureScreenPreview`, and shows each screen that the window around it sends. Returns a
 * cleanup function.
 */
export function receivePreviewScreens(): () => void {
  const stop = listenToWindow({
    message: ({ data, origin, source }: MessageEvent<LecturePreviewMessage | undefined>) => {
      if (source !== window.parent || origin !== location.origin || data?.kind !== 'lecture-preview') return
      // A screen that cannot be shown displays its own error notice.
      if (hasScreen(data.lecture, data.screen)) showLectureScreen(data.lecture, data.screen).catch(() => undefined)
    },
  })
  window.parent.postMessage({ kind: 'lecture-preview-ready' }, '/')
  return stop
}
