import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { changeOutsideFormulas } from '../../narration/story/formulaMarkup.ts'
import { stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { usePageBox } from '../../ui/page/pageBox.ts'
import {
  findQuestionOfScreen,
  REVEAL_PHASE,
  setPollPhase,
  useQuestionStates,
} from '../lecture/activity/questionState.ts'
import { findKeyStepOfScreen } from '../lecture/lectureScreens.ts'
import { showLectureScreenAndWait } from '../lecture/presentLecture.ts'
import { waitUntilScreenIsDrawn } from '../lecture/waitUntilScreenIsDrawn.ts'
import { CAPTURE_READY_EVENT, type LectureScreenCapturer } from './captureFrame.ts'
import { captureShownScreen } from './captureScreen.ts'

/** Runs inside the iframe of `openScreenCaptureIframe`, and gives the parent window a function that captures a screen. */
export function exposeScreenCaptureToParent(): void {
  document.documentElement.dataset.theme = 'light'
  usePageBox.setState({ isExported: true })
  // Clone the lecture, which comes from the parent window. Each window has its own `Object.prototype`, so the engine
  // would not recognize the original's parts as plain objects.
  let copy: LectureDocument | undefined
  const capture: LectureScreenCapturer = async (lecture, screen, { omitsPanel, revealsAnswer } = {}) => {
    copy ??= structuredClone(lecture)
    // Forget the votes of the lecturer's class, and any revealed answer, because a lecture can repeat a question.
    useQuestionStates.setState({}, true)
    await showLectureScreenAndWait(copy, screen)
    const question = revealsAnswer ? findQuestionOfScreen(copy, screen) : undefined
    if (question) {
      setPollPhase(question, REVEAL_PHASE)
      await waitUntilScreenIsDrawn(() => true)
    }
    const claim = findKeyStepOfScreen(copy, screen)?.claim ?? ''
    return captureShownScreen(changeOutsideFormulas(claim, copy.formulas, stripHeadlineMarkup), !omitsPanel)
  }
  window.frameElement?.dispatchEvent(new CustomEvent(CAPTURE_READY_EVENT, { detail: capture }))
}
