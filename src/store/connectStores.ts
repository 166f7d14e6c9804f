import { cancelDrag } from './dragStore.ts'
import { sendRequestToOpenMenu } from './menuRequest.ts'
import { abortPlayback } from './player/player.ts'
import { mainSession, type SessionState } from './session/session.ts'
import { resetSidebarForNewLesson } from './sidebar.ts'
import { mainView, type ViewState } from './view.ts'

/**
 * Makes the stores react to changes of the main run. Each entry point calls this before it opens a run. Further calls
 * have no effect.
 */
export function connectStores(): void {
  mainSession.subscribe(onSessionChange)
  mainView.subscribe(onViewChange)
}

function onSessionChange({ opened }: SessionState, { opened: before }: SessionState): void {
  resetSidebarForNewLesson(opened, before)
  if (opened?.frame === before?.frame) return
  // A drag and a menu request each refer to one step.
  cancelDrag()
  sendRequestToOpenMenu(undefined)
}

function onViewChange(view: ViewState, before: ViewState): void {
  if (view.revealsFuture !== before.revealsFuture) mainSession.getState().refreshFrame()
  // The animation targets a stop of the previous layer.
  if (view.lens !== before.lens) abortPlayback()
}
