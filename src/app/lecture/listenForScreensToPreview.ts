import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { lectureHasScreen } from './lectureScreens.ts'
import { jumpToLectureScreen } from './presentLecture.ts'

export interface LecturePreviewMessage {
  readonly kind: 'lecture-preview'
  readonly lecture: LectureDocument
  readonly screen: LectureScreen
}

/**
 * Runs inside the iframe of `LectureScreenPreview`, and shows each screen that the parent window sends. Returns a
 * cleanup function.
 */
export function listenForScreensToPreview(): () => void {
  const stop = listenToWindow({
    message: ({ data, source }: MessageEvent<LecturePreviewMessage | undefined>) => {
      // A parent with another origin has no `frameElement`. Comparing origins would fail for a file from the disk.
      if (source !== window.parent || window.frameElement === null || data?.kind !== 'lecture-preview') return
      if (lectureHasScreen(data.lecture, data.screen)) void jumpToLectureScreen(data.lecture, data.screen)
    },
  })
  window.parent.postMessage({ kind: 'lecture-preview-ready' }, '*')
  return stop
}
