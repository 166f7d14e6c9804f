import { getVisibleRun } from '../../../store/activeLayer.ts'
import { currentKeyStepHeadline, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { formatLink } from '../../../store/url/link.ts'
import { useView } from '../../../store/view.ts'
import { combineCleanups, listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { keyboardCommands } from '../../commands/keyCommands.ts'
import { useDialogs } from '../../dialogs/dialogStore.ts'
import { useImageCaptureStatus } from '../../export/useImageCaptureStatus.ts'
import { getCurrentLink, toAbsoluteLink } from '../../routing/links.ts'
import { adjacentLectureItem, adjacentPageKeyStep, currentPageKeySteps, useLecture } from '../lectureStore.ts'
import { BROWSER_WINDOW_ID } from './openSpeakerView.ts'
import type { PresentationState } from './presentationState.ts'
import { type MirroredViewState, openSpeakerViewChannel } from './speakerChannel.ts'

/**
 * Connects this window to the speaker view. After the speaker view's first request, this window sends every state
 * change to it. This window also runs the commands that the speaker view sends. Returns a cleanup function.
 */
export function syncPresentationToSpeakerView(): () => void {
  let hasSubscriber = false
  const publish = () => {
    if (hasSubscriber && !useImageCaptureStatus.getState().isCapturing)
      channel.send({
        kind: 'shown',
        from: BROWSER_WINDOW_ID,
        shown: getPresentationState(),
        look: getMirroredViewState(),
      })
  }
  const channel = openSpeakerViewChannel((message) => {
    if (!('to' in message)) return
    if (message.kind === 'who' && message.to === '') return channel.send({ kind: 'here', from: BROWSER_WINDOW_ID })
    if (message.to !== BROWSER_WINDOW_ID) return
    if (message.kind === 'run') return runForwardedCommand(message.command)
    hasSubscriber = true
    if (message.kind === 'present' && useView.getState().page === undefined) useView.getState().present(true)
    publish()
  })
  const leave = () => channel.send({ kind: 'left', from: BROWSER_WINDOW_ID })
  const arrive = () => channel.send({ kind: 'here', from: BROWSER_WINDOW_ID })
  arrive()
  const stores = [useSession, usePlayer, useView, useLecture, useDialogs, useImageCaptureStatus]
  return combineCleanups(
    ...stores.map((store) => store.subscribe(publish)),
    listenToWindow({ pagehide: leave, pageshow: arrive }),
    channel.close,
  )
}

function runForwardedCommand(id: string): void {
  // Ignore commands during an export, or a step would be missing from the captured images.
  if (useImageCaptureStatus.getState().isCapturing) return
  const { open, close } = useDialogs.getState()
  close()
  // If the command would open the dialog that was just closed, do nothing more. This way, pressing R again hides the QR
  // code.
  if (id === open) return
  const command = keyboardCommands.find((command) => command.id === id)
  // One key can have several commands: B answers a quiz question or switches the stepping mode. The speaker view cannot
  // know which command is enabled, so choose it here.
  const sameKeyCommands = keyboardCommands.filter(
    ({ group, keys }) => group === 'steps' && keys[0] === command?.keys[0],
  )
  const enabledCommand = [command, ...sameKeyCommands].find((item) => item?.enabled())
  enabledCommand?.run()
}

function getPresentationState(): PresentationState {
  const { page } = useView.getState()
  const opened = page === undefined ? getVisibleRun() : undefined
  const pageKeySteps = page && currentPageKeySteps()
  const ahead = findNextPath(opened)
  return {
    title: opened?.scenario.title,
    link: getCurrentLink(),
    ahead: ahead && toAbsoluteLink(ahead),
    isQrFullScreen: useDialogs.getState().open === 'qr',
    pace: usePlayer.getState().steppingMode,
    cursor: opened?.cursor ?? pageKeySteps?.now ?? 0,
    beats: opened ? keyStepsOfRun(opened) : (pageKeySteps?.beats.map((beat, step) => ({ step, beat })) ?? []),
    claim: opened && currentKeyStepHeadline(opened),
    lecture: adjacentLectureItem(-1) || adjacentLectureItem(1) ? useLecture.getState() : undefined,
  }
}

/**
 * Returns the path of the next key step of the run or page. If there is none, returns the path of the next lecture
 * item.
 */
function findNextPath(run: LoadedRun | undefined): string | undefined {
  const beat = run && keyStepsOfRun(run).find(({ step }) => step > run.cursor)
  if (beat) return formatLink({ ...run, cursor: beat.step }, undefined, usePlayer.getState().steppingMode)
  const stop = adjacentLectureItem(1)
  return adjacentPageKeyStep(1)?.path ?? stop?.beats?.[0]?.path ?? stop?.path
}

function getMirroredViewState(): MirroredViewState {
  const { selected, presenting, revealsFuture, posedQuestion, pane, narrationOverride, followedWord, layers } =
    useView.getState()
  return { selected, presenting, revealsFuture, posedQuestion, pane, narrationOverride, followedWord, layers }
}
