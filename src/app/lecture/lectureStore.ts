import { create } from 'zustand'
import type { LectureDocument, LectureScreen, LectureStop } from '../../engine/lecture/lecture.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { lectureKeyStepsOf } from '../../store/player/lectureKeySteps.ts'
import { getPageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'
import { usePlayer } from '../../store/player/player.ts'
import { getNextStepForPlayback } from '../../store/player/stops.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { builtInScenarioNameOf, type LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'

/** The ID that the URL uses for the user's own lecture, as opposed to a built-in lecture. */
export const USER_LECTURE_ID = 'lecture'

/** The key in `sessionStorage` of the position in the lecture. */
export const LECTURE_POSITION_STORAGE_KEY = 'clusterscope.lecture'

export const LECTURE_END_TITLE = 'End of the lecture'

export interface LectureProgress {
  /** The URL path of the lecture's overview, without the first slash. */
  readonly id: string
  /** The lecture that is open in this browser tab, with the stops that the user has ticked. */
  readonly lecture: LectureDocument | undefined
  /** The screen that was shown last. Undefined until the lecture starts. */
  readonly screen: LectureScreen | undefined
  /** False after the user has left for the home page, an overview or the editor. */
  readonly isActive: boolean
  /** Whether a student has opened the lecture in self-study mode. Presenter mode suspends that mode. */
  readonly isStudying: boolean
  /** Whether the run or page of `screen` is still loading. */
  readonly isLoading: boolean
}

export const useLecture = create<LectureProgress>()(() => ({
  id: USER_LECTURE_ID,
  lecture: undefined,
  screen: undefined,
  isActive: false,
  isStudying: false,
  isLoading: false,
}))

export const leaveLecture = (): void => useLecture.setState({ isActive: false, isStudying: false })

/** Returns the stop that a screen belongs to, or undefined for the title screen of a section. */
export function findLectureStopOfScreen(lecture: LectureDocument, screen: LectureScreen): LectureStop | undefined {
  return screen.stop === undefined ? undefined : lecture.sections[screen.section]?.stops[screen.stop]
}

/** Whether a lecture is in progress, and the app shows or loads one of its screens. */
export function isInLecture(): boolean {
  const { isActive, isLoading } = useLecture.getState()
  return (isActive && isLoading) || isLectureScreenShown()
}

/** Whether the app shows the current section, run or page of a lecture. The lecturer may have changed it. */
export function isLectureScreenShown(): boolean {
  const { lecture, screen, isActive, isStudying } = useLecture.getState()
  if (!isActive || lecture === undefined || screen === undefined) return false
  const { page } = mainView.getState()
  const stop = findLectureStopOfScreen(lecture, screen)
  // Return true for any section title screen, because the app also shows one in place of a stop that failed to load.
  if (page?.kind === 'section' || stop === undefined) return page?.kind === 'section'
  switch (stop.kind) {
    case 'run':
      return page === undefined && isRunOfStopOpen(stop, isStudying)
    case 'page':
      return page?.kind === 'lab' && `${page.lab}/${page.id}` === stop.page
    case 'text':
    case 'pdf':
      return false
    case 'practice':
      return page?.kind === 'practice' && page.rest.split('/')[1] === stop.practice
  }
}

function isRunOfStopOpen(stop: LectureStop & { kind: 'run' }, isStudying: boolean): boolean {
  const opened = getRunOfMainSession()
  if (opened === undefined) return false
  // An edit keeps the title of the stop's own scenario. Self-study mode must not take over another run of the same lab.
  if (isStudying && typeof stop.scenario === 'object' && stop.scenario.basedOn === undefined)
    return opened.scenario.title === stop.scenario.title && opened.source.builtIn === undefined
  return typeof stop.scenario === 'string'
    ? builtInScenarioNameOf(opened) === stop.scenario
    : opened.source.builtIn === undefined && opened.scenario.lab === stop.scenario.lab
}

/** Whether the run is in Key steps mode with the lecture's key steps, and the user has not changed the run. */
export function isRunFollowingLectureKeySteps(run: LoadedRun, mode = usePlayer.getState().steppingMode): boolean {
  return mode === 'keySteps' && run.branch === 0 && lectureKeyStepsOf(run) !== undefined
}

/**
 * Whether the → key (1) or the ← key (-1) goes to another screen of the lecture. In All messages mode, or if the
 * lecturer has changed the run, the key first moves through the remaining steps of the run or page.
 */
export function doesArrowKeyChangeLectureScreen(direction: -1 | 1): boolean {
  if (!isInLecture()) return false
  const { page } = mainView.getState()
  const player = usePlayer.getState()
  const { task, isStudying } = useCurrentLectureStopStore.getState()
  if (useLecture.getState().isLoading || page?.kind === 'section' || task !== undefined) return true
  if (page !== undefined) {
    return (
      isStudying ||
      player.steppingMode === 'keySteps' ||
      !getPageNavigationHandlers()?.[direction > 0 ? 'forward' : 'back']
    )
  }
  const run = getVisibleRun()
  // After a student has only moved a slider, there is no changed run to watch yet.
  if (run === undefined || isRunFollowingLectureKeySteps(run) || (isStudying && run.cursor === 0)) return true
  if (direction < 0) return player.isAtStart()
  return !player.isWaitingForRecording() && (getNextStepForPlayback(run) <= run.cursor || player.isPastKeySteps())
}

/** The parts of the lecture player that other code calls. They are loaded only when the first lecture is opened. */
interface LecturePlayer {
  step(direction: -1 | 0 | 1 | 'replay'): void
  /** Returns the URL path of the lecture's screen if the run or page at `viewPath` belongs to it. */
  formatPathOfView(viewPath: string): string | undefined
  warnBeforeRevealingAnswer(): boolean
}

let lecturePlayer: LecturePlayer | undefined

export function registerLecturePlayer(player: LecturePlayer): void {
  lecturePlayer = player
}

export const getLecturePlayer = (): LecturePlayer | undefined => (isInLecture() ? lecturePlayer : undefined)

/** Goes to the next (1) or previous (-1) screen of the lecture. Shows a notice at the end of the lecture. */
export const stepThroughLecture = (direction: -1 | 1): void => lecturePlayer?.step(direction)

/** Animates the current screen's step again. In a task, plays the run to its end. */
export const replayLectureScreen = (): void => lecturePlayer?.step('replay')

/** Returns from a changed run to the screen at which the lecturer left the lecture. */
export const returnToLectureScreen = (): void => lecturePlayer?.step(0)
