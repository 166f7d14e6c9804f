import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { joinParts, type ScreenPart } from '../../engine/lecture/screenParts.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { findKeyStepOfScreen, findPartOfScreen, listPartsOfScreen } from './lectureScreens.ts'

/** Returns the text that a screen shows. Self-study mode shows all parts of a key step at once, because it can scroll. */
export function useShownPart(lecture?: LectureDocument, screen?: LectureScreen): ScreenPart | undefined {
  const isStudying = useIsStudying()
  if (lecture === undefined || screen === undefined) return undefined
  const keyStep = findKeyStepOfScreen(lecture, screen)
  return isStudying && keyStep
    ? joinParts(keyStep, listPartsOfScreen(lecture, screen))
    : findPartOfScreen(lecture, screen)
}
