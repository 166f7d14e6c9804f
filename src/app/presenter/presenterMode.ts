import { useEffect } from 'react'
import { create } from 'zustand'
import { useCurrentPanel } from '../../store/panel.ts'
import { mainView, setPresenterMode } from '../../store/view.ts'
import { isDialogOpen } from '../../ui/dialog/isDialogOpen.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { openSpeakerView } from '../lecture/speaker/openSpeakerView.ts'

/** Whether the projected screen is black, so that the class looks at the lecturer. */
export const useBlankScreen = create(() => ({ isBlank: false }))

/** The footer sets `toggle` while its screen has settings. */
export const presenterSettings: { toggle?: () => void } = {}

export const setScreenBlank = (isBlank: boolean): void => useBlankScreen.setState({ isBlank })

/**
 * Whether the app requested full screen for presenter mode. If the user entered full screen through the browser
 * instead, the app never exits full screen.
 */
let hasRequestedFullScreen = false

/** Whether the speaker view started presenter mode in this window, and the window is not yet in full screen. */
let isFullScreenPostponed = false

/** Starts presenter mode without full screen, so that the lecturer can first move the window to the projector. */
export function presentWithoutFullScreen(): void {
  setPresenterMode(true)
  isFullScreenPostponed = document.fullscreenEnabled && !hasRequestedFullScreen
}

/** Starts or ends presenter mode. If `presentWithoutFullScreen` started presenter mode, switches to full screen instead. */
export function togglePresenterMode(): void {
  const { presenting, present } = mainView.getState()
  if (presenting && !isFullScreenPostponed) present(false)
  else enterPresenterMode()
}

/** Starts presenter mode in full screen. Browsers allow full screen only in response to a key press or a click. */
export function enterPresenterMode(): void {
  setPresenterMode(true)
  isFullScreenPostponed = false
  if (!document.fullscreenEnabled || document.fullscreenElement) return
  hasRequestedFullScreen = true
  document.documentElement.requestFullscreen().then(
    // The user may have left presenter mode while the browser was switching.
    () => mainView.getState().presenting || exitFullScreen(),
    // Presenter mode also works in a window, so a refusal needs no notice.
    () => {
      hasRequestedFullScreen = false
    },
  )
}

/** Leaves full screen, but stays in presenter mode. */
function exitFullScreen(): void {
  if (!hasRequestedFullScreen || !document.fullscreenElement) return
  hasRequestedFullScreen = false
  document.exitFullscreen().catch(() => undefined)
}

/**
 * In full screen, the browser handles Esc itself and the page gets no key event. So the end of full screen also ends
 * presenter mode, unless the user probably pressed Esc to close something else.
 */
function onFullScreenChange(): void {
  if (document.fullscreenElement || !hasRequestedFullScreen) return
  hasRequestedFullScreen = false
  const isCovered =
    isDialogOpen() ||
    useDialogs.getState().open !== undefined ||
    useCurrentPanel.getState().id !== undefined ||
    mainView.getState().isChangingSettings
  if (useBlankScreen.getState().isBlank) setScreenBlank(false)
  else if (!isCovered) setPresenterMode(false)
}

/** Ends full screen and presenter mode together. Call it once per page. */
export function useFullScreenSync(): void {
  useEffect(() => {
    document.addEventListener('fullscreenchange', onFullScreenChange)
    return combineCleanups(
      () => document.removeEventListener('fullscreenchange', onFullScreenChange),
      mainView.subscribe(({ presenting }, before) => {
        if (presenting || !before.presenting) return
        setScreenBlank(false)
        exitFullScreen()
      }),
    )
  }, [])
}

/** Opening a window makes the browser leave full screen, which would also end presenter mode if it came first. */
export function openSpeakerViewBesidePresentation(): void {
  exitFullScreen()
  openSpeakerView()
}
