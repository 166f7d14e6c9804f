import { closeOpenedStep, getOpenedStep, openStep } from '../../../store/player/openedStep.ts'
import { jumpToStep, switchSteppingMode } from '../../../store/player/player.ts'
import { mainView } from '../../../store/view.ts'
import { useInkTools } from '../../ink/inkTools.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { useQuestionStates } from '../activity/questionState.ts'
import { leaveLecture, useLecture } from '../lectureStore.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import { syncLectureWithPage } from '../syncLectureWithPage.ts'
import { openSpeakerViewChannel } from './speakerChannel.ts'

/** This window already has the presented lecture, so it does not unpack the copy in a link. */
function toMirroredPath(link: string, isInLecture: boolean): string {
  const path = new URL(link).hash.slice(1)
  return isInLecture ? path.replace(/^\/lecture\/~[^/]*/, '/lecture') : path
}

/**
 * Makes this window show the same step as a presentation window. Returns a cleanup function.
 *
 * @param isAhead whether to show the next key step instead.
 */
export function mirrorPresentation(windowId: string, isAhead: boolean): () => void {
  syncLectureWithPage()
  let currentKey: string | undefined
  const channel = openSpeakerViewChannel((message) => {
    if (!('from' in message) || message.from !== windowId) return
    if (message.kind === 'lecture') useLecture.setState({ lecture: message.lecture })
    if (message.kind !== 'shown') return
    const { shown, look } = message
    const { position } = shown
    const link = isAhead ? shown.ahead : shown.link
    const key = JSON.stringify([link, position?.screen])
    const hasMoved = key !== currentKey
    currentKey = key
    if (position === undefined) leaveLecture()
    else if (hasMoved) useLecture.setState({ id: position.id, screen: position.screen, isActive: true })
    const openedAt = isAhead || hasMoved ? undefined : shown.cursorInOpenedStep
    if (openedAt === undefined) {
      closeOpenedStep()
      switchSteppingMode(shown.pace)
    } else {
      if (getOpenedStep() === undefined) openStep()
      jumpToStep(openedAt)
    }
    mainView.setState(look)
    useQuestionStates.setState(shown.questions ?? {}, true)
    useInkTools.setState({ isBoardOpen: !isAhead && shown.isBoardOpen === true })
    if (!hasMoved) return
    // Do not add a history entry, because this iframe shares its browser history with the speaker view.
    if (link !== undefined) navigateToPath(toMirroredPath(link, position !== undefined), { addsHistoryEntry: false })
    else if (position !== undefined && !isAhead) void showScreenOfOpenLecture(position.screen)
  })
  channel.send({ kind: 'show', to: windowId })
  return channel.close
}
