import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice, useNotices } from '../../store/notices.ts'
import { lectureKeyStepsOf } from '../../store/player/lectureKeySteps.ts'
import { jumpToStep, pausePlayback, usePlayer } from '../../store/player/player.ts'
import { listStepsVisitedInKeyStepMode } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { isRunPageOpen } from '../../store/view.ts'
import { findAdjacentScreen, findKeyStepOfScreen, findScreenOutsideCurrentStop } from './lectureScreens.ts'
import { isRunFollowingLectureKeySteps, LECTURE_END_TITLE, useLecture } from './lectureStore.ts'
import { findStepOfKeyStep, showScreenOfOpenLecture } from './showScreenOfOpenLecture.ts'

/** Goes to the next (1), previous (-1) or current (0) screen of the lecture. This implements `stepThroughLecture`. */
export function stepToAdjacentScreen(direction: -1 | 0 | 1): void {
  // Finish the animation to the current screen first, so that every key press moves by one screen.
  pausePlayback()
  const { lecture, screen, isLoading } = useLecture.getState()
  if (lecture === undefined || screen === undefined) return
  const run = isLoading || !isRunPageOpen() ? undefined : getRunOfMainSession()
  const isChanged = run !== undefined && (run.branch > 0 || lectureKeyStepsOf(run) === undefined)
  // After a what-if, the lecturer still wants to show the rest of this stop.
  if (direction === 0 || isChanged) return void showScreenOfOpenLecture(screen)
  const target = findTarget(lecture, screen, run, direction)
  if (target === undefined) {
    if (direction > 0) showInfoNotice(LECTURE_END_TITLE, [], { ...NOTICE_UNTIL_STEP_CHANGES, isBesideTopicLine: true })
    return
  }
  if (run === undefined || target.section !== screen.section || target.stop !== screen.stop) {
    return void showScreenOfOpenLecture(target)
  }
  useNotices.getState().clearStepNotices()
  useLecture.setState({ screen: target })
  const step = findStepOfKeyStep(run, findKeyStepOfScreen(lecture, target))
  if (step === undefined) void showScreenOfOpenLecture(target)
  else if (step === listStepsVisitedInKeyStepMode(run).find((next) => next > run.cursor)) usePlayer.getState().forward()
  else jumpToStep(step)
}

function findTarget(
  lecture: LectureDocument,
  screen: LectureScreen,
  run: LoadedRun | undefined,
  direction: -1 | 1,
): LectureScreen | undefined {
  if (run === undefined) return findAdjacentScreen(lecture, screen, direction)
  // The run is in All messages mode, and it has no more steps in this direction. So leave this stop.
  if (!isRunFollowingLectureKeySteps(run)) return findScreenOutsideCurrentStop(lecture, screen, direction)
  // The lecturer may have stepped away from this screen's key step. If the key step lies in the requested direction,
  // return to it instead of going to another screen.
  const step = findStepOfKeyStep(run, findKeyStepOfScreen(lecture, screen)) ?? run.cursor
  return (step - run.cursor) * direction > 0 ? screen : findAdjacentScreen(lecture, screen, direction)
}
