import { cancelDrag } from './dragStore.ts'
import { sendRequestToOpenMenu } from './menuRequest.ts'
import { closeStepIfLeft } from './player/openedStep.ts'
import { abortPlayback, isSteppingByKeySteps, usePlayer } from './player/player.ts'
import { anyKeyStepShowsLogicalTime, mainSession, type SessionState } from './session/session.ts'
import { resetSidebarForNewScenario, revealPane, useSidebar } from './sidebar.ts'
import { LOGICAL_TIME_DIAGRAM_CLOSED, mainView, type ViewState } from './view.ts'

/**
 * Makes the stores react to changes of the main run. Each entry point calls this before it opens a run. Further calls
 * have no effect.
 */
export function connectStores(): void {
  mainSession.subscribe(onSessionChange)
  mainView.subscribe(onViewChange)
  for (const store of [mainSession, mainView, usePlayer]) store.subscribe(closeStepIfLeft)
}

function onSessionChange(session: SessionState, { opened: before }: SessionState): void {
  const { opened } = session
  resetSidebarForNewScenario(opened, before)
  // The Goal pane reports the result of each move in a challenge.
  if (opened?.scenario.goal !== undefined && opened.tree !== before?.tree) {
    revealPane('Goal')
    // A presenter decides when the audience sees the goal.
    if (!mainView.getState().presenting) mainView.setState({ pane: 'Goal' })
  }
  if (opened?.frame === before?.frame) return
  // Another step is now shown. Cancel any drag and any request to open a menu, because both applied to the previous
  // step.
  cancelDrag()
  sendRequestToOpenMenu(undefined)
  if (mainView.getState().switchesChangedAtStep.length > 0) mainView.setState({ switchesChangedAtStep: [] })
  // Discard the user's settings for the logical time diagram, so that the next key step can apply its own.
  const followsKeySteps = isSteppingByKeySteps() && anyKeyStepShowsLogicalTime(session)
  if (
    followsKeySteps &&
    opened?.cursor !== before?.cursor &&
    mainView.getState().logicalTime !== LOGICAL_TIME_DIAGRAM_CLOSED
  )
    mainView.setState({ logicalTime: undefined })
}

function onViewChange(view: ViewState, before: ViewState): void {
  if (view.revealsFuture !== before.revealsFuture) mainSession.getState().refreshFrame()
  if (view.followedWord !== undefined && before.followedWord === undefined) revealPane('Word')
  // The pane of a followed word was opened for that word, so the side panel returns to the user's own choice.
  if (view.followedWord === undefined && before.followedWord !== undefined && useSidebar.getState().pane === 'Word')
    useSidebar.setState({ pane: undefined })
  // The user switched to another layer (one system of a combined run). Abort the animation, because its target step
  // was
  // chosen for the previous layer.
  if (view.lens !== before.lens) abortPlayback()
}
