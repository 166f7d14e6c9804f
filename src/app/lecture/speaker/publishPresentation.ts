import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { parseKeyStepHeadline } from '../../../scene/keyStepClaims.ts'
import { getVisibleRun } from '../../../store/activeLayer.ts'
import { currentKeyStepHeadline, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { formatLink } from '../../../store/url/link.ts'
import { useView } from '../../../store/view.ts'
import { combineCleanups, listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { keyboardCommands } from '../../commands/keyCommands.ts'
import { useDialogs } from '../../dialogs/dialogStore.ts'
import { useImageCaptureStatus } from '../../export/useImageCaptureStatus.ts'
import { presentInWindow, setScreenBlank, useBlankScreen } from '../../presenter/presenterMode.ts'
import { getCurrentLink, toAbsoluteLink } from '../../routing/links.ts'
import { findAdjacentScreen, findScreenBeyondStop, formatTopicLine } from '../lectureScreens.ts'
import { isInLecture, stopOfScreen, useLecture } from '../lectureStore.ts'
import { BROWSER_WINDOW_ID } from './openSpeakerView.ts'
import type { PresentationState } from './presentationState.ts'
import { type MirroredViewState, openSpeakerViewChannel } from './speakerChannel.ts'

/**
 * Connects this window to the speaker view. After the speaker view's first request, this window sends every state
 * change to it. This window also runs the commands that the speaker view sends. Returns a cleanup function.
 */
export function syncPresentationToSpeakerView(): () => void {
  let hasSubscriber = false
  let sentLecture: LectureDocument | undefined
  const publish = () => {
    const { lecture, isLoading } = useLecture.getState()
    if (!hasSubscriber || isLoading || useImageCaptureStatus.getState().isCapturing) return
    // A lecture is large, so it is sent only when it changes or when a window asks.
    if (lecture !== undefined && lecture !== sentLecture)
      channel.send({ kind: 'lecture', from: BROWSER_WINDOW_ID, lecture })
    sentLecture = lecture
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
    sentLecture = undefined
    const { page } = useView.getState()
    if (message.kind === 'present' && (page === undefined || page.kind === 'lab' || isInLecture())) presentInWindow()
    publish()
  })
  const leave = () => channel.send({ kind: 'left', from: BROWSER_WINDOW_ID })
  const arrive = () => channel.send({ kind: 'here', from: BROWSER_WINDOW_ID })
  arrive()
  const stores = [useSession, usePlayer, useView, useLecture, useDialogs, useImageCaptureStatus, useBlankScreen]
  return combineCleanups(
    ...stores.map((store) => store.subscribe(publish)),
    listenToWindow({ pagehide: leave, pageshow: arrive }),
    channel.close,
  )
}

function runForwardedCommand(id: string): void {
  // Ignore commands during an export, or a step would be missing from the captured images.
  if (useImageCaptureStatus.getState().isCapturing) return
  if (useBlankScreen.getState().isBlank) {
    setScreenBlank(false)
    return
  }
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
  const run = useView.getState().page === undefined ? getVisibleRun() : undefined
  const ahead = run && findPathOfNextKeyStep(run)
  const state: PresentationState = {
    title: run?.scenario.title,
    link: getCurrentLink(),
    ahead: ahead && toAbsoluteLink(ahead),
    isQrFullScreen: useDialogs.getState().open === 'qr',
    isBlank: useBlankScreen.getState().isBlank,
    pace: usePlayer.getState().steppingMode,
    cursor: run?.cursor ?? 0,
    beats: run ? keyStepsOfRun(run) : [],
    claim: run && currentKeyStepHeadline(run),
    position: undefined,
  }
  const { id, lecture, screen } = useLecture.getState()
  if (lecture === undefined || screen === undefined || !isInLecture()) return state
  const title = formatTopicLine(lecture, screen)
  // A run that the lecturer has changed has its own key steps. The lecture continues after the last of them.
  if (run !== undefined && (run.branch > 0 || lectureKeyStepsOf(run) === undefined)) {
    return { ...state, title, position: { id, screen, next: findScreenBeyondStop(lecture, screen, 1) } }
  }
  const beats = stopOfScreen(lecture, screen)?.beats ?? []
  const cursor = screen.keyStep ?? 0
  const { page } = useView.getState()
  const pageKeyStep = page?.kind === 'lab' && beats[cursor]?.at === page.rest ? beats[cursor] : undefined
  return {
    ...state,
    title,
    ahead: undefined,
    cursor,
    beats: beats.map((beat, step) => ({ step, beat })),
    claim: state.claim ?? (pageKeyStep && parseKeyStepHeadline(pageKeyStep.claim, [])),
    position: { id, screen, next: findAdjacentScreen(lecture, screen, 1) },
  }
}

function findPathOfNextKeyStep(run: LoadedRun): string | undefined {
  const next = keyStepsOfRun(run).find(({ step }) => step > run.cursor)
  return next && formatLink({ ...run, cursor: next.step }, undefined, usePlayer.getState().steppingMode)
}

function getMirroredViewState(): MirroredViewState {
  const view = useView.getState()
  const { selected, presenting, revealsFuture, posedQuestion, narrationOverride, followedWord } = view
  const switches = { pane: view.pane, layers: view.layers, switchesChangedAtStep: view.switchesChangedAtStep }
  return { selected, presenting, revealsFuture, posedQuestion, narrationOverride, followedWord, ...switches }
}
