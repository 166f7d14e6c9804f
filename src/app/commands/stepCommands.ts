import { QUIZ_COMMANDS } from '../../features/predict/quizControls.ts'
import { isOnClock } from '../../store/clock/clockState.ts'
import { toggleClock } from '../../store/clock/toggleClock.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { canOpenStep, getOpenedStep, stepThroughOpenedStep, toggleOpenedStep } from '../../store/player/openedStep.ts'
import { getPageNavigationHandlers, type TimelineNavigationAction } from '../../store/player/pageStepHandlers.ts'
import { usePlayer } from '../../store/player/player.ts'
import { getNextStepForPlayback } from '../../store/player/stops.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { closeSummaryOrStepBack, showSummary, useIsSummaryOffered } from '../../store/summary.ts'
import {
  doesArrowKeyChangeLectureScreen,
  getLecturePlayer,
  replayLectureScreen,
  stepThroughLecture,
} from '../lecture/lectureStore.ts'
import {
  type AppCommand,
  createActiveRunPredicate,
  defineCommands,
  featureCommandToAppCommand,
  getActiveRun,
} from './appCommand.ts'

type CommandBehavior = Pick<AppCommand, 'run' | 'enabled'>

const player = usePlayer.getState
const cursor = () => getActiveRun()?.cursor ?? 0

const hasKeySteps = createActiveRunPredicate((run) => keyStepsOfRun(run).length > 0)
const canStepForward = createActiveRunPredicate((run) => getNextStepForPlayback(run) > run.cursor)
const canStepBack = createActiveRunPredicate(() => !player().isAtStart())
const hasSteps = createActiveRunPredicate((run) => run.length > 0)
/**
 * "Go to the end" stays enabled while the run is still being recorded, because more steps may follow the current one.
 */
const canGoToEnd = createActiveRunPredicate((run) => run.cursor < run.length || run.isRecording)

export function seekToStep(step: number | undefined): void {
  if (step !== undefined) player().seek(step)
}

/**
 * Creates a command that moves along a timeline. If the current page has its own timeline, the command calls the page's
 * handler for `move`. Otherwise it calls `run`.
 */
function onPageOrRun(
  move: TimelineNavigationAction | 'play',
  run: () => void,
  enabled: () => boolean,
): CommandBehavior {
  return {
    run() {
      const page = getPageNavigationHandlers()
      if (page === undefined) run()
      else page[move]?.()
    },
    enabled() {
      const page = getPageNavigationHandlers()
      return page === undefined ? enabled() : page[move] !== undefined
    },
  }
}

/** Extends a step command so that it also moves through an opened step, and through the screens of a lecture. */
function withLectureNavigation(direction: -1 | 1, steps: CommandBehavior): CommandBehavior {
  return {
    run() {
      if (stepThroughOpenedStep(direction)) return
      if (doesArrowKeyChangeLectureScreen(direction)) stepThroughLecture(direction)
      else steps.run()
    },
    // Keep "forward" enabled while the run is still being recorded. The command then waits for the next step.
    enabled: () =>
      steps.enabled() ||
      getOpenedStep() !== undefined ||
      doesArrowKeyChangeLectureScreen(direction) ||
      (direction > 0 && player().isWaitingForRecording()),
  }
}

/** In self-study mode, a move forward during an open question would reveal its answer, so it only shows a warning. */
export const protectingAnswer = ({ run, enabled }: CommandBehavior): CommandBehavior => ({
  run: () => (getLecturePlayer()?.warnBeforeRevealingAnswer() ? undefined : run()),
  enabled,
})

/** In self-study mode, playback would run past the next question and reveal its answer. */
const togglePlayback = () =>
  useCurrentLectureStopStore.getState().isStudying
    ? replayLectureScreen()
    : isOnClock()
      ? toggleClock()
      : player().toggle()

const milestones = () => getActiveRun()?.recording.milestones ?? []

function goToMilestone(
  move: TimelineNavigationAction,
  find: () => { readonly step: number } | undefined,
): CommandBehavior {
  const seek = () => seekToStep(find()?.step)
  return onPageOrRun(move, seek, () => find() !== undefined)
}

/** The keys that step forward. Page Down and the period are included because presentation remotes send them. */
const FORWARD_KEYS = ['ArrowRight', 'PageDown', '.']

/** The shortcuts that move along the timeline. */
export const stepCommands: readonly AppCommand[] = [
  ...defineCommands('steps', {
    forward: {
      title: 'Step forward',
      keys: FORWARD_KEYS,
      // A key that is held down stops at an open question.
      repeats: () => !getLecturePlayer()?.warnBeforeRevealingAnswer(),
      ...withLectureNavigation(
        1,
        onPageOrRun('forward', () => player().forward(), canStepForward),
      ),
    },
    back: {
      title: 'Step back',
      keys: ['ArrowLeft', 'PageUp'],
      repeats: true,
      ...withLectureNavigation(-1, onPageOrRun('back', closeSummaryOrStepBack, canStepBack)),
    },
    summary: {
      title: 'Show the summary after the last step',
      keys: FORWARD_KEYS,
      run: showSummary,
      enabled: createActiveRunPredicate(useIsSummaryOffered.getState),
    },
  }),
  // The quiz commands are listed before the commands below. If two enabled commands have the same key, the earlier one
  // runs.
  ...QUIZ_COMMANDS.map(featureCommandToAppCommand),
  ...defineCommands('steps', {
    'open-step': {
      title: 'Open or close this step',
      keys: ['m'],
      keywords: 'messages sequence diagram',
      run: toggleOpenedStep,
      enabled: () => hasKeySteps() && canOpenStep() && !isEmbedded && !isOnClock(),
    },
    pace: {
      title: 'Switch mode: Main steps or All messages',
      keys: ['b'],
      ...protectingAnswer({
        run: () => player().setSteppingMode(player().steppingMode === 'keySteps' ? 'events' : 'keySteps'),
        enabled: hasKeySteps,
      }),
    },
    'forward-otherwise': {
      title: 'Next message (in Main steps mode) or main step (in All messages mode)',
      keys: ['Shift+ArrowRight'],
      repeats: true,
      ...protectingAnswer({
        run: () => player().forwardInOtherMode(),
        enabled: () => hasKeySteps() && canStepForward(),
      }),
    },
    'back-otherwise': {
      title: 'Previous message (in Main steps mode) or main step (in All messages mode)',
      keys: ['Shift+ArrowLeft'],
      repeats: true,
      run: () => player().backInOtherMode(),
      enabled: () => hasKeySteps() && cursor() > 0,
    },
    play: { title: 'Play or pause', keys: [' '], ...onPageOrRun('play', togglePlayback, hasSteps) },
    'next-event': {
      title: 'Next event, even if it changes nothing',
      keys: ['>'],
      repeats: true,
      ...protectingAnswer({
        run: () => seekToStep(cursor() + 1),
        enabled: createActiveRunPredicate((run) => run.cursor < run.length),
      }),
    },
    'previous-event': {
      title: 'Previous event, even if it changes nothing',
      keys: ['<'],
      repeats: true,
      run: () => seekToStep(cursor() - 1),
      enabled: () => cursor() > 0,
    },
    'previous-milestone': {
      title: 'Go to the previous milestone',
      keys: ['['],
      repeats: true,
      ...goToMilestone('previousMilestone', () => milestones().findLast(({ step }) => step < cursor())),
    },
    'next-milestone': {
      title: 'Go to the next milestone',
      keys: [']'],
      repeats: true,
      ...protectingAnswer(goToMilestone('nextMilestone', () => milestones().find(({ step }) => step > cursor()))),
    },
    start: {
      title: 'Go to the start',
      keys: ['Home'],
      ...onPageOrRun('toStart', () => player().toStart(), canStepBack),
    },
    end: {
      title: 'Go to the end',
      keys: ['End'],
      ...protectingAnswer(onPageOrRun('toEnd', () => seekToStep(Number.POSITIVE_INFINITY), canGoToEnd)),
    },
  }),
]
