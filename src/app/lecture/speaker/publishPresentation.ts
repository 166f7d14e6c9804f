import { type LectureDocument, listLectureScreens } from '../../../engine/lecture/lecture.ts'
import { PLAIN_NOTATION } from '../../../engine/record/notation.ts'
import { findById } from '../../../engine/text/collections.ts'
import { notationOf } from '../../../narration/notationOf.ts'
import { parseKeyStepHeadline } from '../../../narration/story/keyStepClaims.ts'
import { getVisibleRun } from '../../../store/activeLayer.ts'
import {
  currentKeyStepHeadline,
  currentStoryHeadline,
  firstStepWithOutdatedHeadlines,
  keyStepsOfRun,
} from '../../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { getNarratedRun } from '../../../store/player/narratedRun.ts'
import { getOpenedStep, getPositionWithStepClosed, useOpenedStep } from '../../../store/player/openedStep.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { SteppingMode } from '../../../store/player/stops.ts'
import { currentViewHeadline } from '../../../store/player/viewHeadline.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { mainSession } from '../../../store/session/session.ts'
import { formatLink } from '../../../store/url/link.ts'
import { isRunPageOpen, mainView } from '../../../store/view.ts'
import { combineCleanups } from '../../../ui/dom/listenToWindow.ts'
import { commandsWithShortcuts } from '../../commands/keyCommands.ts'
import { useDialogs } from '../../dialogs/dialogStore.ts'
import { useImageCaptureStatus } from '../../export/useImageCaptureStatus.ts'
import { useInkTools } from '../../ink/inkTools.ts'
import { presentWithoutFullScreen, setScreenBlank, useBlankScreen } from '../../presenter/presenterMode.ts'
import { getCurrentLink, toAbsoluteLink } from '../../routing/currentLink.ts'
import { goToPollPhase } from '../activity/goToPollPhase.ts'
import { findQuestionOfScreen, recordVoteCount, useQuestionStates } from '../activity/questionState.ts'
import {
  findAdjacentScreen,
  findKeyStepOfScreen,
  findScreenOutsideCurrentStop,
  formatLectureBreadcrumb,
} from '../lectureScreens.ts'
import { findLectureStopOfScreen, isInLecture, useLecture } from '../lectureStore.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import { BROWSER_WINDOW_ID } from './openSpeakerView.ts'
import type { PresentationState } from './presentationState.ts'
import type { SpeakerViewChannel, SpeakerViewRequest } from './speakerChannel.ts'
import { FIELDS_SYNCED_TO_SPEAKER_VIEW } from './speakerChannel.ts'

export interface PresentationPublisher {
  onRequest(request: SpeakerViewRequest): void
  stop(): void
}

/**
 * Answers the requests of the speaker view, and runs the commands that it sends. After the first request for the state,
 * sends every state change.
 */
export function createPresentationPublisher(channel: SpeakerViewChannel): PresentationPublisher {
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
      look: Object.fromEntries(FIELDS_SYNCED_TO_SPEAKER_VIEW.map((field) => [field, mainView.getState()[field]])),
    })
  }
  const onRequest = (request: SpeakerViewRequest) => {
    if (request.kind === 'screen') return openForwardedScreen(request.number)
    if (request.kind === 'run') return runForwardedCommand(request.command)
    if (request.kind === 'votes' || request.kind === 'phase') return applyPollRequest(request)
    hasSubscriber = true
    sentLecture = undefined
    const { page } = mainView.getState()
    if (request.kind === 'present' && (page === undefined || page.kind === 'lab' || isInLecture()))
      presentWithoutFullScreen()
    publish()
  }
  const stores = [
    mainSession,
    usePlayer,
    useOpenedStep,
    mainView,
    useLecture,
    useDialogs,
    useImageCaptureStatus,
    useBlankScreen,
    useInkTools,
    useQuestionStates,
  ]
  return { onRequest, stop: combineCleanups(...stores.map((store) => store.subscribe(publish))) }
}

function applyPollRequest(request: Extract<SpeakerViewRequest, { kind: 'votes' | 'phase' }>): void {
  const { lecture, screen } = useLecture.getState()
  const question = lecture && screen && findQuestionOfScreen(lecture, screen)
  if (question === undefined) return
  if (request.kind === 'votes') recordVoteCount(question, request.entry)
  else goToPollPhase(question, request.phase)
}

function openForwardedScreen(number: number): void {
  const screen = listLectureScreens(useLecture.getState().lecture ?? { sections: [] })[number - 1]
  if (screen === undefined || useImageCaptureStatus.getState().isCapturing) return
  setScreenBlank(false)
  useDialogs.getState().close()
  void showScreenOfOpenLecture(screen)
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
  const command = findById(commandsWithShortcuts, id)
  // One key can have several commands. For example, the B key answers a quiz question or switches the stepping mode.
  // Only this window knows which command is enabled, so it makes the choice instead of the speaker view.
  const sameKeyCommands = commandsWithShortcuts.filter(
    ({ group, keys }) => group === 'steps' && keys[0] === command?.keys[0],
  )
  const enabledCommand = [command, ...sameKeyCommands].find((item) => item?.enabled())
  enabledCommand?.run()
}

function getPresentationState(): PresentationState {
  const visible = isRunPageOpen() ? getVisibleRun() : undefined
  const narrated = visible && getNarratedRun(visible, usePlayer.getState().targetStep)
  const { run, mode = usePlayer.getState().steppingMode } = (narrated && getPositionWithStepClosed(narrated)) ?? {}
  const ahead = run && findPathOfNextKeyStep(run, mode)
  const { writeSentence } = run ? notationOf(run.protocol, run.scenario) : PLAIN_NOTATION
  const headline =
    run && (currentViewHeadline(run, mainView.getState()) ?? currentKeyStepHeadline(run) ?? currentStoryHeadline(run))
  const state: PresentationState = {
    title: run?.scenario.title,
    link: getCurrentLink(),
    ahead: ahead && toAbsoluteLink(ahead),
    isQrFullScreen: useDialogs.getState().open === 'qr',
    isBlank: useBlankScreen.getState().isBlank,
    isBoardOpen: useInkTools.getState().isBoardOpen,
    pace: mode,
    cursorInOpenedStep: getOpenedStep() && narrated?.cursor,
    cursor: run?.cursor ?? 0,
    keySteps: run ? keyStepsOfRun(run) : [],
    claim: headline && writeSentence(headline),
    isChanged: run !== undefined && run.cursor >= firstStepWithOutdatedHeadlines(run),
    position: undefined,
    questions: useQuestionStates.getState(),
  }
  const { id, lecture, screen } = useLecture.getState()
  if (lecture === undefined || screen === undefined || !isInLecture()) return state
  const title = formatLectureBreadcrumb(lecture, screen)
  // A run that the lecturer has changed has its own key steps. The lecture continues after the last of them.
  const isTask = findKeyStepOfScreen(lecture, screen)?.kind === 'task'
  if (run !== undefined && !isTask && (run.branch > 0 || lectureKeyStepsOf(run) === undefined)) {
    return { ...state, title, position: { id, screen, next: findScreenOutsideCurrentStop(lecture, screen, 1) } }
  }
  const keySteps = findLectureStopOfScreen(lecture, screen)?.beats ?? []
  const cursor = screen.keyStep ?? 0
  const { page } = mainView.getState()
  const isUnchangedPage = page !== undefined && (page.kind !== 'lab' || keySteps[cursor]?.at === page.rest)
  const pageKeyStep = isUnchangedPage || isTask ? keySteps[cursor] : undefined
  return {
    ...state,
    title,
    ahead: undefined,
    cursor,
    keySteps: keySteps.map(({ claim, question, notes }, step) => ({ step, definition: { claim, question, notes } })),
    claim: pageKeyStep
      ? writeSentence(parseKeyStepHeadline(pageKeyStep.claim, run?.frame.addresses ?? []))
      : state.claim,
    isChanged: pageKeyStep === undefined && (state.isChanged || page?.kind === 'lab'),
    position: { id, screen, next: findAdjacentScreen(lecture, screen, 1) },
  }
}

function findPathOfNextKeyStep(run: LoadedRun, mode: SteppingMode): string | undefined {
  const next = keyStepsOfRun(run).find(({ step }) => step > run.cursor)
  return next && formatLink({ ...run, cursor: next.step }, undefined, mode)
}
