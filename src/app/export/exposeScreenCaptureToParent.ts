import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { changeOutsideFormulas } from '../../narration/story/formulaMarkup.ts'
import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { findKeyStepOfScreen } from '../lecture/lectureScreens.ts'
import { showLectureScreenAndWait } from '../lecture/presentLecture.ts'
import { CAPTURE_READY_EVENT, type LectureScreenCapturer } from './captureFrame.ts'
import { captureShownScreen, waitForPaint } from './captureScreen.ts'

/** Runs inside the iframe of `openScreenCaptureIframe`, and gives the parent window a function that captures a screen. */
export function exposeScreenCaptureToParent(): void {
  document.documentElement.dataset.theme = 'light'
  // Clone the lecture, which comes from the parent window. Each window has its own `Object.prototype`, so the engine
  // would not recognize the original's parts as plain objects.
  let copy: LectureDocument | undefined
  const capture: LectureScreenCapturer = async (lecture, screen, includesPanel) => {
    copy ??= structuredClone(lecture)
    await showLectureScreenAndWait(copy, screen)
    await waitForPaint()
    const claim = findKeyStepOfScreen(copy, screen)?.claim ?? ''
    return captureShownScreen(changeOutsideFormulas(claim, copy.formulas, stripHeadlineMarkup), includesPanel)
  }
  window.frameElement?.dispatchEvent(new CustomEvent(CAPTURE_READY_EVENT, { detail: capture }))
}
