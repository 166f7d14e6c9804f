import type { FeatureCommand } from '../../features/featureCommand.ts'
import { QUIZ_COMMANDS, TOGGLE_PREDICT_COMMAND } from '../../features/predict/quizControls.ts'
import { WHAT_IF_COMMANDS } from '../../features/what-if/whatIfStore.ts'
import { WHY_COMMANDS } from '../../features/why/whyStore.ts'
import { getVisibleRun, setActiveLayer } from '../../store/activeLayer.ts'
import { useCamera, ZOOM_STEP_FACTOR } from '../../store/cameraStore.ts'
import { openComparePage } from '../../store/compareSide.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { getPageStepHandlers, type TimelineMove } from '../../store/player/pageStepHandlers.ts'
import { usePlayer } from '../../store/player/player.ts'
import { nextPlaybackStop } from '../../store/player/stops.ts'
import { useSession } from '../../store/session/session.ts'
import { entryToRedo, entryToUndo } from '../../store/session/undoHistory.ts'
import { canShowSummary, showSummary } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import { redoLastAction, undoLastAction } from '../../ui/timeline/controls/undoRedo.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import {
  adjacentLectureStop,
  adjacentPageKeyStep,
  currentPageKeySteps,
  isLastLectureStop,
  stepThroughLecture,
} from '../lecture/lectureStore.ts'
import { openSpeakerView } from '../lecture/speaker/openSpeakerView.ts'
import { isNavigationPending } from '../routing/pendingNavigation.ts'
import { endTour, isTourActive } from '../tour/tourStore.ts'
import type { CommandGroup } from './commandGroups.ts'

/** A command that the user can run with a keyboard shortcut or from the palette. */
export interface AppCommand {
  readonly id: string
  readonly title: string
  readonly group: CommandGroup
  /** The alternative shortcuts, named as in `KeyboardEvent.key`. `Mod+` means Ctrl, or ⌘ on a Mac. */
  readonly keys: readonly string[]
  /** Search terms in addition to the title. */
  readonly keywords?: string
  /** Whether the command repeats while its key is held down. */
  readonly repeats?: boolean
  run(): void
  enabled(): boolean
}

/** Returns the run on screen, or undefined if a page is shown or a navigation is about to replace the run. */
export const getActiveRun = () => (useView.getState().page || isNavigationPending() ? undefined : getVisibleRun())
const player = () => usePlayer.getState()
export const isRunActive = () => getActiveRun() !== undefined
const cursor = () => getActiveRun()?.cursor ?? 0
export const getActiveRunLength = () => getActiveRun()?.length ?? 0

/** Returns whether the run on screen has key steps. */
const hasKeySteps = () => {
  const run = getActiveRun()
  return run !== undefined && keyStepsOfRun(run).length > 0
}

const canStepForward = () => {
  const run = getActiveRun()
  return run !== undefined && nextPlaybackStop(run) > run.cursor
}
const canStepBack = () => isRunActive() && !player().isAtStart()

const canZoom = () => isRunActive() && useCamera.getState().controls !== undefined

const milestones = () => getActiveRun()?.recording.milestones ?? []
const milestoneBefore = () => milestones().findLast(({ step }) => step < cursor())
const milestoneAfter = () => milestones().find(({ step }) => step > cursor())

export function seekToStep(step: number | undefined): void {
  if (step !== undefined) player().seek(step)
}

/** Applies a move to the timeline of the current lab page if it has one, and otherwise to the timeline of the run. */
function onPageOrRun(
  move: TimelineMove | 'play',
  run: () => void,
  enabled: () => boolean,
): Pick<AppCommand, 'run' | 'enabled'> {
  return {
    run() {
      const page = getPageStepHandlers()
      if (page === undefined) run()
      else page[move]?.()
    },
    enabled() {
      const page = getPageStepHandlers()
      return page === undefined ? enabled() : page[move] !== undefined
    },
  }
}

/**
 * Extends a step command for lectures. It steps through the key steps of a page, and moves to the adjacent lecture stop
 * when no step is left in that direction.
 */
function withLectureNavigation(
  direction: -1 | 1,
  steps: Pick<AppCommand, 'run' | 'enabled'>,
): Pick<AppCommand, 'run' | 'enabled'> {
  const hasLectureTarget = () =>
    !isNavigationPending() &&
    ((adjacentPageKeyStep(direction) ?? adjacentLectureStop(direction)) !== undefined ||
      (direction > 0 && isLastLectureStop()))
  const isAtBoundary = () =>
    currentPageKeySteps() !== undefined ||
    (direction > 0
      ? !player().isWaitingForRecording() && (!steps.enabled() || player().isPastKeySteps())
      : !steps.enabled())
  return {
    run: () => (isAtBoundary() && hasLectureTarget() ? stepThroughLecture(direction) : steps.run()),
    // If the run is still being recorded, the command waits for the next step.
    enabled: () => steps.enabled() || hasLectureTarget() || (direction > 0 && player().isWaitingForRecording()),
  }
}

const toAppCommand = (command: FeatureCommand): AppCommand => ({
  ...command,
  enabled() {
    const run = getActiveRun()
    return run !== undefined && (command.enabled?.(run) ?? true)
  },
})

/** The commands that have keyboard shortcuts. The help dialog lists them in this order. */
export const keyCommands: readonly AppCommand[] = [
  {
    id: 'forward',
    title: 'Step forward',
    group: 'steps',
    // Presentation clickers send Page Down. Some also send a period for their blank-screen button.
    keys: ['ArrowRight', 'PageDown', '.'],
    repeats: true,
    ...withLectureNavigation(
      1,
      onPageOrRun('forward', () => player().forward(), canStepForward),
    ),
  },
  {
    id: 'back',
    title: 'Step back',
    group: 'steps',
    keys: ['ArrowLeft', 'PageUp'],
    repeats: true,
    ...withLectureNavigation(
      -1,
      onPageOrRun('back', () => player().back(), canStepBack),
    ),
  },
  {
    id: 'summary',
    title: 'Show the summary after the last step in presenter mode',
    group: 'steps',
    keys: ['ArrowRight', 'PageDown', '.'],
    run: showSummary,
    enabled: () => isRunActive() && canShowSummary(),
  },
  // These commands come first, so they take priority over other commands with the same keys.
  ...QUIZ_COMMANDS.map(toAppCommand),
  {
    id: 'pace',
    title: 'Switch mode: Key steps or All messages',
    group: 'steps',
    keys: ['b'],
    run: () => player().setSteppingMode(player().steppingMode === 'beats' ? 'events' : 'beats'),
    enabled: hasKeySteps,
  },
  {
    id: 'forward-otherwise',
    title: 'Next message (in Key steps mode) or key step (in All messages mode)',
    group: 'steps',
    keys: ['Shift+ArrowRight'],
    repeats: true,
    run: () => player().forwardInOtherMode(),
    enabled: () => hasKeySteps() && canStepForward(),
  },
  {
    id: 'back-otherwise',
    title: 'Previous message (in Key steps mode) or key step (in All messages mode)',
    group: 'steps',
    keys: ['Shift+ArrowLeft'],
    repeats: true,
    run: () => player().backInOtherMode(),
    enabled: () => hasKeySteps() && cursor() > 0,
  },
  {
    id: 'play',
    title: 'Play or pause',
    group: 'steps',
    keys: [' '],
    ...onPageOrRun(
      'play',
      () => player().toggle(),
      () => getActiveRunLength() > 0,
    ),
  },
  {
    id: 'next-event',
    title: 'Next event, even if it changes nothing',
    group: 'steps',
    keys: ['>'],
    repeats: true,
    run: () => seekToStep(cursor() + 1),
    enabled: () => cursor() < getActiveRunLength(),
  },
  {
    id: 'previous-event',
    title: 'Previous event, even if it changes nothing',
    group: 'steps',
    keys: ['<'],
    repeats: true,
    run: () => seekToStep(cursor() - 1),
    enabled: () => cursor() > 0,
  },
  {
    id: 'previous-milestone',
    title: 'Go to the previous milestone',
    group: 'steps',
    keys: ['['],
    repeats: true,
    ...onPageOrRun(
      'previousMilestone',
      () => seekToStep(milestoneBefore()?.step),
      () => milestoneBefore() !== undefined,
    ),
  },
  {
    id: 'next-milestone',
    title: 'Go to the next milestone',
    group: 'steps',
    keys: [']'],
    repeats: true,
    ...onPageOrRun(
      'nextMilestone',
      () => seekToStep(milestoneAfter()?.step),
      () => milestoneAfter() !== undefined,
    ),
  },
  {
    id: 'start',
    title: 'Go to the start',
    group: 'steps',
    keys: ['Home'],
    ...onPageOrRun('toStart', () => player().toStart(), canStepBack),
  },
  {
    id: 'end',
    title: 'Go to the end',
    group: 'steps',
    keys: ['End'],
    ...onPageOrRun(
      'toEnd',
      () => seekToStep(Number.POSITIVE_INFINITY),
      // The cursor may be at the last recorded step while the recording continues.
      () => cursor() < getActiveRunLength() || getActiveRun()?.isRecording === true,
    ),
  },
  {
    id: 'undo',
    title: 'Undo',
    group: 'actions',
    keys: ['Mod+z'],
    repeats: true,
    run: undoLastAction,
    enabled: () => isRunActive() && entryToUndo(useSession.getState().undoHistory) !== undefined,
  },
  {
    id: 'redo',
    title: 'Redo',
    group: 'actions',
    keys: ['Mod+Shift+z', 'Mod+y'],
    repeats: true,
    run: redoLastAction,
    enabled: () => isRunActive() && entryToRedo(useSession.getState().undoHistory) !== undefined,
  },
  ...WHAT_IF_COMMANDS.map(toAppCommand),
  {
    id: 'versus',
    title: 'Compare with another run',
    group: 'view',
    keys: ['d'],
    keywords: 'difference versus',
    run: () => openComparePage(getActiveRun()?.scenario.lab ?? ''),
    enabled: () => isRunActive() && !isEmbedded,
  },
  ...WHY_COMMANDS.map(toAppCommand),
  {
    id: 'present',
    title: 'Present',
    group: 'view',
    keys: ['p', 'f'],
    run() {
      const { page, presenting, present } = useView.getState()
      present(!presenting)
      // A lecture's overview page is not meant for an audience, so go on to the next lecture stop.
      if (page?.kind === 'lecture') getPageStepHandlers()?.forward?.()
    },
    // A page declares presenter support with `data-projected`. A key press while a run is loading also counts.
    enabled: () =>
      isRunActive() ||
      isNavigationPending() ||
      useView.getState().page?.kind === 'lecture' ||
      (useView.getState().page !== undefined && document.querySelector('[data-projected]') !== null),
  },
  {
    id: 'code',
    title: 'Show or hide the code in presenter mode',
    group: 'view',
    keys: ['c'],
    run: () => useView.getState().showPane(useView.getState().pane === 'Code' ? undefined : 'Code'),
    enabled: () => isRunActive() && useView.getState().presenting,
  },
  {
    id: 'speaker',
    title: 'Open the speaker view (notes, next step, timer)',
    group: 'view',
    keys: ['s'],
    keywords: 'presenter view second screen',
    run: openSpeakerView,
    enabled: () => true,
  },
  {
    id: 'whole-page',
    title: 'End the tour',
    group: 'view',
    keys: ['Escape'],
    run: endTour,
    enabled: isTourActive,
  },
  {
    id: 'follow-nothing',
    title: 'Stop following the word in MapReduce',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().followWord(undefined),
    enabled: () => isRunActive() && useView.getState().followedWord !== undefined,
  },
  {
    id: 'leave-layer',
    title: 'Leave this layer and show all layers',
    group: 'view',
    keys: ['Escape'],
    run: () => setActiveLayer(undefined),
    enabled: () => isRunActive() && useView.getState().lens !== undefined,
  },
  {
    id: 'leave-presenter',
    title: 'Exit presenter mode',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().present(false),
    enabled: () => useView.getState().presenting,
  },
  toAppCommand(TOGGLE_PREDICT_COMMAND),
  {
    id: 'qr',
    title: 'Show a QR code for this step',
    group: 'view',
    keys: ['r'],
    run: () => useDialogs.getState().show('qr'),
    enabled: () => isRunActive() || useView.getState().page !== undefined,
  },
  {
    id: 'release-node',
    title: 'Deselect the node',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().select(undefined),
    enabled: () => isRunActive() && useView.getState().selected !== undefined,
  },
  {
    id: 'zoom-in',
    title: 'Zoom in (large figures only)',
    group: 'view',
    keys: ['+', '='],
    repeats: true,
    run: () => useCamera.getState().controls?.zoomBy(ZOOM_STEP_FACTOR),
    enabled: canZoom,
  },
  {
    id: 'zoom-out',
    title: 'Zoom out',
    group: 'view',
    keys: ['-'],
    repeats: true,
    run: () => useCamera.getState().controls?.zoomBy(1 / ZOOM_STEP_FACTOR),
    enabled: canZoom,
  },
  {
    id: 'zoom-home',
    title: 'Reset zoom',
    group: 'view',
    keys: ['0'],
    run: () => useCamera.getState().controls?.resetZoom(),
    enabled: canZoom,
  },
  {
    id: 'follow',
    title: 'Turn “Follow the active node” on or off',
    group: 'view',
    keys: ['v'],
    run: () => useCamera.getState().follow(!useCamera.getState().following),
    enabled: canZoom,
  },
  {
    id: 'palette',
    title: 'Search commands',
    group: 'view',
    keys: ['Mod+k', '/'],
    run: () => useDialogs.getState().show('palette'),
    enabled: () => true,
  },
  {
    id: 'help',
    title: 'Shortcuts and legend',
    group: 'view',
    keys: ['?'],
    run: () => useDialogs.getState().show('help'),
    enabled: () => true,
  },
]
