import { pausePlayback, stopPlayback, switchSteppingMode, usePlayer } from '../../store/player/player.ts'
import { mainSession } from '../../store/session/session.ts'
import { mainView, showPageInMainView } from '../../store/view.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import { closeInkTools } from '../ink/inkTools.ts'
import { isInLecture, returnToLectureScreen, useLecture } from '../lecture/lectureStore.ts'

/** Shows the screen from before the lecturer's first change. Undefined until the lecturer changes something. */
let restoreScreen: (() => void) | undefined
let stopWatching: (() => void) | undefined

/** Opens the "What if…" list, or a page's settings. They close when the presentation goes on without them. */
export function openPresenterSettings(): void {
  // The pen would take the clicks that are meant for the settings.
  closeInkTools()
  pausePlayback()
  const lectureScreen = isInLecture() ? useLecture.getState().screen : undefined
  const returnToLecture = () => {
    // The lecture follows the cursor again if the lecturer sets the original values, so its position may have moved.
    useLecture.setState({ screen: lectureScreen })
    returnToLectureScreen()
  }
  const rememberScreen = (restore: () => void) => {
    restoreScreen ??= lectureScreen ? returnToLecture : restore
  }
  // The lecturer may already have changed the run, in the figure or with the list.
  const isRunChanged = !mainView.getState().page && mainSession.getState().undoHistory.position > 0
  if (lectureScreen && isRunChanged) restoreScreen = returnToLecture
  stopWatching = combineCleanups(
    mainSession.subscribe(({ opened, undoHistory }, before) => {
      const run = before.opened
      if (run === undefined || opened?.tree === run.tree) return
      // A run that was opened, and not edited, has no undo history.
      if (undoHistory.entries.length === 0) return closePresenterSettings()
      const { steppingMode } = usePlayer.getState()
      rememberScreen(() => {
        stopPlayback()
        switchSteppingMode(steppingMode)
        void mainSession.getState().open(run.scenario, run.source, run)
      })
    }),
    mainView.subscribe(({ page, presenting }, { page: before }) => {
      const isSamePage =
        page?.kind === 'lab' && before?.kind === 'lab' && page.lab === before.lab && page.id === before.id
      if (!presenting || (page !== before && !isSamePage)) closePresenterSettings()
      else if (page !== before) rememberScreen(() => showPageInMainView(before))
    }),
    useLecture.subscribe(({ screen, isLoading }, before) => {
      if (isLoading || (screen !== before.screen && restoreScreen === undefined)) closePresenterSettings()
    }),
  )
  mainView.setState({ isChangingSettings: true })
}

/** Closes the list or the settings, and keeps the changes. */
export function closePresenterSettings(): void {
  stopWatching?.()
  restoreScreen = undefined
  mainView.setState({ isChangingSettings: false })
}

/** Closes the settings, and undoes the changes that were made while they were open. Returns whether there were any. */
export function discardSettingChanges(): boolean {
  flushUrlState()
  const restore = restoreScreen
  closePresenterSettings()
  restore?.()
  return restore !== undefined
}
