import { keyStepsOfRun } from '../store/beats.ts'
import { useCamera, ZOOM_STEP_FACTOR } from '../store/camera.ts'
import { entryToRedo, entryToUndo } from '../store/deeds.ts'
import { isEmbedded } from '../store/embedded.ts'
import { isWhatIfAvailable, useWhatIfStore } from '../store/futures/asked.ts'
import { getVisibleRun, setActiveLayer } from '../store/inside.ts'
import {
  adjacentLectureStop,
  adjacentPageKeyStep,
  currentPageKeySteps,
  isLastLectureStop,
  stepThroughLecture,
} from '../store/lecture.ts'
import { getPageStepHandlers, type TimelineMove } from '../store/pageSteps.ts'
import { usePlayer } from '../store/player.ts'
import { CHOICE_LETTERS, useQuizControls } from '../store/predict/asking.ts'
import { useSession } from '../store/session.ts'
import { nextPlaybackStop } from '../store/stops.ts'
import { canShowSummary, showSummary } from '../store/summary.ts'
import { openComparePage } from '../store/versus/side.ts'
import { useView } from '../store/view.ts'
import { closeWhyPanel, isWhyPanelOpen, toggleWhyPanel } from '../store/why.ts'
import { redoLastAction, undoLastAction } from '../ui/timeline/undo.ts'
import { isAwaited } from './asked.ts'
import type { CommandGroup } from './commandGroups.ts'
import { useDialogs } from './dialogs.ts'
import { endFirstMinute, isFirstMinute } from './firstMinute/firstMinute.ts'
import { openSpeaker } from './speaker/open.ts'

/** A command that the user can run with a keyboard shortcut or from the palette. */
export interface Command {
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
export const opened = () => (useView.getState().page || isAwaited() ? undefined : getVisibleRun())
const player = () => usePlayer.getState()
export const isOpen = () => opened() !== undefined
const cursor = () => opened()?.cursor ?? 0
export const length = () => opened()?.length ?? 0

/** Returns whether the run on screen has key steps. */
const hasBeats = () => {
  const run = opened()
  return run !== undefined && keyStepsOfRun(run).length > 0
}

const canStepForward = () => {
  const run = opened()
  return run !== undefined && nextPlaybackStop(run) > run.cursor
}
const canStepBack = () => isOpen() && !player().isAtStart()

const canZoom = () => isOpen() && useCamera.getState().controls !== undefined

const milestones = () => opened()?.recording.milestones ?? []
const milestoneBefore = () => milestones().findLast(({ step }) => step < cursor())
const milestoneAfter = () => milestones().find(({ step }) => step > cursor())

export function seek(step: number | undefined): void {
  if (step !== undefined) player().seek(step)
}

/** Applies a move to the timeline of the current lab page if it has one, and otherwise to the timeline of the run. */
function stepping(
  move: TimelineMove | 'play',
  run: () => void,
  enabled: () => boolean,
): Pick<Command, 'run' | 'enabled'> {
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
function inLecture(side: -1 | 1, steps: Pick<Command, 'run' | 'enabled'>): Pick<Command, 'run' | 'enabled'> {
  const leads = () =>
    !isAwaited() &&
    ((adjacentPageKeyStep(side) ?? adjacentLectureStop(side)) !== undefined || (side > 0 && isLastLectureStop()))
  const isOver = () =>
    currentPageKeySteps() !== undefined ||
    (side > 0 ? !player().isWaitingForRecording() && (!steps.enabled() || player().isPastKeySteps()) : !steps.enabled())
  return {
    run: () => (isOver() && leads() ? stepThroughLecture(side) : steps.run()),
    // If the run is still being recorded, the command waits for the next step.
    enabled: () => steps.enabled() || leads() || (side > 0 && player().isWaitingForRecording()),
  }
}

/** The commands that have keyboard shortcuts. The help dialog lists them in this order. */
export const keyCommands: readonly Command[] = [
  {
    id: 'forward',
    title: 'Step forward',
    group: 'steps',
    // Presentation clickers send Page Down. Some also send a period for their blank-screen button.
    keys: ['ArrowRight', 'PageDown', '.'],
    repeats: true,
    ...inLecture(
      1,
      stepping('forward', () => player().forward(), canStepForward),
    ),
  },
  {
    id: 'back',
    title: 'Step back',
    group: 'steps',
    keys: ['ArrowLeft', 'PageUp'],
    repeats: true,
    ...inLecture(
      -1,
      stepping('back', () => player().back(), canStepBack),
    ),
  },
  {
    id: 'summary',
    title: 'Show the summary after the last step in presenter mode',
    group: 'steps',
    keys: ['ArrowRight', 'PageDown', '.'],
    run: showSummary,
    enabled: () => isOpen() && canShowSummary(),
  },
  // These commands come first, so they take priority over other commands with the same keys.
  ...CHOICE_LETTERS.map(
    (letter, place): Command => ({
      id: `answer-${letter}`,
      title: `Choose answer ${letter} in Predict`,
      group: 'steps',
      keys: [letter.toLowerCase()],
      run: () => useQuizControls.getState().choose?.(place),
      enabled: () => useQuizControls.getState().choose !== undefined,
    }),
  ),
  {
    id: 'next-question',
    title: 'Next question',
    group: 'steps',
    keys: ['n'],
    run: () => useQuizControls.getState().goToNextQuestion?.(),
    enabled: () => useQuizControls.getState().goToNextQuestion !== undefined,
  },
  {
    id: 'pace',
    title: 'Switch mode: Key steps or All messages',
    group: 'steps',
    keys: ['b'],
    run: () => player().setSteppingMode(player().steppingMode === 'beats' ? 'events' : 'beats'),
    enabled: hasBeats,
  },
  {
    id: 'forward-otherwise',
    title: 'Next message (in Key steps mode) or key step (in All messages mode)',
    group: 'steps',
    keys: ['Shift+ArrowRight'],
    repeats: true,
    run: () => player().forwardInOtherMode(),
    enabled: () => hasBeats() && canStepForward(),
  },
  {
    id: 'back-otherwise',
    title: 'Previous message (in Key steps mode) or key step (in All messages mode)',
    group: 'steps',
    keys: ['Shift+ArrowLeft'],
    repeats: true,
    run: () => player().backInOtherMode(),
    enabled: () => hasBeats() && cursor() > 0,
  },
  {
    id: 'play',
    title: 'Play or pause',
    group: 'steps',
    keys: [' '],
    ...stepping(
      'play',
      () => player().toggle(),
      () => length() > 0,
    ),
  },
  {
    id: 'next-event',
    title: 'Next event, even if it changes nothing',
    group: 'steps',
    keys: ['>'],
    repeats: true,
    run: () => seek(cursor() + 1),
    enabled: () => cursor() < length(),
  },
  {
    id: 'previous-event',
    title: 'Previous event, even if it changes nothing',
    group: 'steps',
    keys: ['<'],
    repeats: true,
    run: () => seek(cursor() - 1),
    enabled: () => cursor() > 0,
  },
  {
    id: 'previous-milestone',
    title: 'Go to the previous milestone',
    group: 'steps',
    keys: ['['],
    repeats: true,
    ...stepping(
      'previousMilestone',
      () => seek(milestoneBefore()?.step),
      () => milestoneBefore() !== undefined,
    ),
  },
  {
    id: 'next-milestone',
    title: 'Go to the next milestone',
    group: 'steps',
    keys: [']'],
    repeats: true,
    ...stepping(
      'nextMilestone',
      () => seek(milestoneAfter()?.step),
      () => milestoneAfter() !== undefined,
    ),
  },
  {
    id: 'start',
    title: 'Go to the start',
    group: 'steps',
    keys: ['Home'],
    ...stepping('toStart', () => player().toStart(), canStepBack),
  },
  {
    id: 'end',
    title: 'Go to the end',
    group: 'steps',
    keys: ['End'],
    ...stepping(
      'toEnd',
      () => seek(Number.POSITIVE_INFINITY),
      // The cursor may be at the last recorded step while the recording continues.
      () => cursor() < length() || opened()?.isRecording === true,
    ),
  },
  {
    id: 'undo',
    title: 'Undo',
    group: 'actions',
    keys: ['Mod+z'],
    repeats: true,
    run: undoLastAction,
    enabled: () => isOpen() && entryToUndo(useSession.getState().undoHistory) !== undefined,
  },
  {
    id: 'redo',
    title: 'Redo',
    group: 'actions',
    keys: ['Mod+Shift+z', 'Mod+y'],
    repeats: true,
    run: redoLastAction,
    enabled: () => isOpen() && entryToRedo(useSession.getState().undoHistory) !== undefined,
  },
  {
    id: 'futures',
    title: 'What if? Try every delivery order of the messages in flight',
    group: 'actions',
    keys: ['w'],
    keywords: 'futures could happen arrive permute race',
    run: () =>
      useWhatIfStore.getState().isOpen ? useWhatIfStore.getState().close() : useWhatIfStore.getState().open(),
    enabled: () => {
      const run = opened()
      return run !== undefined && isWhatIfAvailable(run)
    },
  },
  {
    id: 'close-futures',
    title: 'Close “What if?”',
    group: 'actions',
    keys: ['Escape'],
    run: () => useWhatIfStore.getState().close(),
    enabled: () => isOpen() && useWhatIfStore.getState().isOpen,
  },
  {
    id: 'versus',
    title: 'Compare with another run',
    group: 'view',
    keys: ['d'],
    keywords: 'difference versus',
    run: () => openComparePage(opened()?.scenario.lab ?? ''),
    enabled: () => isOpen() && !isEmbedded,
  },
  {
    id: 'why',
    title: 'Why? Show causes, effects and glossary',
    group: 'view',
    keys: ['y'],
    keywords: 'terms explain',
    run: toggleWhyPanel,
    enabled: () => isOpen() && !isEmbedded,
  },
  {
    id: 'close-why',
    title: 'Close “Why?”',
    group: 'actions',
    keys: ['Escape'],
    run: closeWhyPanel,
    enabled: () => isOpen() && isWhyPanelOpen(),
  },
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
      isOpen() ||
      isAwaited() ||
      useView.getState().page?.kind === 'lecture' ||
      (useView.getState().page !== undefined && document.querySelector('[data-projected]') !== null),
  },
  {
    id: 'code',
    title: 'Show or hide the code in presenter mode',
    group: 'view',
    keys: ['c'],
    run: () => useView.getState().showPane(useView.getState().pane === 'Code' ? undefined : 'Code'),
    enabled: () => isOpen() && useView.getState().presenting,
  },
  {
    id: 'speaker',
    title: 'Open the speaker view (notes, next step, timer)',
    group: 'view',
    keys: ['s'],
    keywords: 'presenter view second screen',
    run: openSpeaker,
    enabled: () => true,
  },
  {
    id: 'whole-page',
    title: 'End the tour',
    group: 'view',
    keys: ['Escape'],
    run: endFirstMinute,
    enabled: isFirstMinute,
  },
  {
    id: 'follow-nothing',
    title: 'Stop following the word in MapReduce',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().followWord(undefined),
    enabled: () => isOpen() && useView.getState().followedWord !== undefined,
  },
  {
    id: 'leave-layer',
    title: 'Leave this layer and show all layers',
    group: 'view',
    keys: ['Escape'],
    run: () => setActiveLayer(undefined),
    enabled: () => isOpen() && useView.getState().lens !== undefined,
  },
  {
    id: 'leave-presenter',
    title: 'Exit presenter mode',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().present(false),
    enabled: () => useView.getState().presenting,
  },
  {
    id: 'predict',
    title: 'Turn Predict on or off',
    group: 'view',
    keys: ['q'],
    keywords: 'quiz question',
    run: () => useView.getState().predict(!useView.getState().predicting),
    enabled: isOpen,
  },
  {
    id: 'qr',
    title: 'Show a QR code for this step',
    group: 'view',
    keys: ['r'],
    run: () => useDialogs.getState().show('qr'),
    enabled: () => isOpen() || useView.getState().page !== undefined,
  },
  {
    id: 'release-node',
    title: 'Deselect the node',
    group: 'view',
    keys: ['Escape'],
    run: () => useView.getState().select(undefined),
    enabled: () => isOpen() && useView.getState().selected !== undefined,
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
