import type { LectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import { getPositionWithStepClosed } from '../../../store/player/openedStep.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { mainView } from '../../../store/view.ts'
import { findKeyStepOfScreen } from '../lectureScreens.ts'
import {
  findLectureStopOfScreen,
  isLectureScreenShown,
  isRunFollowingLectureKeySteps,
  useLecture,
} from '../lectureStore.ts'
import { isPrivateLecture } from '../privateLectures.ts'
import { findStepOfKeyStep } from '../showScreenOfOpenLecture.ts'
import { formatScreenPath } from './screenPaths.ts'

/**
 * Returns the URL path of the lecture's screen that is shown. If the user has changed the screen's run or page, the path
 * ends with `viewPath`, so that a reload keeps the change. In an assignment, the change is an answer, which no URL may hold.
 * Neither may it hold the run of a stop that students do not get.
 */
export function formatPathOfLectureView(viewPath: string): string | undefined {
  const { id, lecture, screen, isStudying } = useLecture.getState()
  if (lecture === undefined || screen === undefined || !isLectureScreenShown()) return undefined
  const isLeftOut = findLectureStopOfScreen(lecture, screen)?.optional && isPrivateLecture(lecture)
  const changedView =
    lecture.assignment || isLeftOut || isViewAsWritten(findKeyStepOfScreen(lecture, screen)) ? undefined : viewPath
  return formatScreenPath({ id, lecture, isStudying }, screen, changedView)
}

function isViewAsWritten(keyStep: LectureKeyStep | undefined): boolean {
  const { page, lens, logicalTime } = mainView.getState()
  if (page?.kind === 'lab') return page.rest === keyStep?.at
  // Without a seed, the screen shows the problem that the student opened last.
  if (page?.kind === 'practice') return !keyStep?.at || page.rest.endsWith(`/${keyStep.at}`)
  const run = getRunOfMainSession()
  if (page !== undefined || run === undefined) return true
  const closed = getPositionWithStepClosed(run)
  const shownStep = usePlayer.getState().targetKeyStep ?? closed.run.cursor
  const isAtKeyStep = shownStep === (findStepOfKeyStep(run, keyStep) ?? run.length)
  return (
    isRunFollowingLectureKeySteps(run, closed.mode) && isAtKeyStep && lens === undefined && logicalTime === undefined
  )
}
