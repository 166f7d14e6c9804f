import { TOGGLE_QUIZ_MODE_COMMAND } from '../../features/predict/quizControls.ts'
import { WHAT_IF_COMMANDS } from '../../features/what-if/whatIfStore.ts'
import { WHY_PANEL_COMMANDS } from '../../features/why/whyStore.ts'
import { setVisibleStackLayer } from '../../store/activeLayer.ts'
import { useCamera, ZOOM_STEP_FACTOR } from '../../store/cameraStore.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { applyViewTogglesOfKeyStep, findDisplayedKeyStep } from '../../store/player/keyStepDisplay.ts'
import { closeOpenedStep, getOpenedStep } from '../../store/player/openedStep.ts'
import { getPageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'
import { usePlayer } from '../../store/player/player.ts'
import { mainSession } from '../../store/session/session.ts'
import { entryToRedo, entryToUndo } from '../../store/session/undoHistory.ts'
import { closeSummary, isSummaryOpen } from '../../store/summary.ts'
import { mainView, type ViewState } from '../../store/view.ts'
import { redoLastAction, undoLastAction } from '../../ui/timeline/controls/undoRedo.ts'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { inkCommands } from '../ink/inkCommands.ts'
import {
  openSpeakerViewBesidePresentation,
  presenterSettings,
  setScreenBlank,
  togglePresenterMode,
} from '../presenter/presenterMode.ts'
import { isNavigationPending } from '../routing/pendingNavigation.ts'
import { returnFromLectureDetour, useLectureDetour } from '../search/lectureDetour.ts'
import { endTour, isTourActive } from '../tour/tourStore.ts'
import {
  type AppCommand,
  type CommandSpec,
  createActiveRunPredicate,
  defineCommand,
  defineCommands,
  featureCommandToAppCommand,
  getActiveRun,
  isRunActive,
} from './appCommand.ts'
import { stepCommands } from './stepCommands.ts'

const view = mainView.getState
const camera = useCamera.getState
const undoHistory = () => mainSession.getState().undoHistory

const canUndo = createActiveRunPredicate(() => entryToUndo(undoHistory()) !== undefined)
const canRedo = createActiveRunPredicate(() => entryToRedo(undoHistory()) !== undefined)
const canZoom = createActiveRunPredicate(() => camera().controls !== undefined)
const isViewFieldSet = (field: keyof ViewState) => createActiveRunPredicate(() => view()[field] !== undefined)
const zoomBy = (factor: number) => ({ repeats: true, run: () => camera().controls?.zoomBy(factor), enabled: canZoom })

/**
 * Defines a command for the Esc key. Esc runs only the first enabled command in the list, so the order of the list
 * decides what closes first.
 */
function onEscape(title: string, run: () => void, enabled: () => boolean): CommandSpec {
  return { title, keys: ['Escape'], run, enabled }
}

function togglePseudocode(): void {
  const run = getActiveRun()
  const keyStep = run && findDisplayedKeyStep(run, usePlayer.getState())
  const { pane } = applyViewTogglesOfKeyStep(view(), keyStep?.definition.show)
  view().showPane(pane === 'Code' ? undefined : 'Code')
}

function presentCurrentPage(): void {
  const { page } = view()
  togglePresenterMode()
  // The audience should not see a lecture's overview page. So go on to the lecture's screens, as the → key does.
  if (page?.kind === 'lecture') getPageNavigationHandlers()?.forward?.()
}

function canPresent(): boolean {
  const { page, presenting } = view()
  const isPresentablePage = page !== undefined && ['lecture', 'section', 'lab', 'practice'].includes(page.kind)
  return presenting || isPresentablePage || isRunActive() || isNavigationPending()
}

/** The commands that have keyboard shortcuts. The help dialog lists them in this order. */
export const commandsWithShortcuts: readonly AppCommand[] = [
  ...stepCommands,
  // While the pen is on, Undo removes a stroke instead of an action.
  ...inkCommands,
  ...defineCommands('actions', {
    undo: { title: 'Undo', keys: ['Mod+z'], repeats: true, run: undoLastAction, enabled: canUndo },
    redo: { title: 'Redo', keys: ['Mod+Shift+z', 'Mod+y'], repeats: true, run: redoLastAction, enabled: canRedo },
  }),
  ...WHAT_IF_COMMANDS.map(featureCommandToAppCommand),
  defineCommand('view', 'versus', {
    title: 'Compare with another run',
    keys: ['d'],
    keywords: 'difference versus',
    run: () => openComparisonPage(getActiveRun()?.scenario.lab ?? ''),
    enabled: () => isRunActive() && !isEmbedded,
  }),
  ...WHY_PANEL_COMMANDS.map(featureCommandToAppCommand),
  ...defineCommands('view', {
    present: {
      title: 'Present',
      keys: ['p', 'f'],
      keywords: 'full screen',
      run: presentCurrentPage,
      enabled: canPresent,
    },
    code: {
      title: 'Show or hide the code in presenter mode',
      keys: ['c'],
      run: togglePseudocode,
      enabled: () => isRunActive() && view().presenting,
    },
    settings: {
      title: 'Open “What if…” in presenter mode, or return',
      keys: ['e'],
      run: () => presenterSettings.toggle?.(),
      enabled: () => presenterSettings.toggle !== undefined,
    },
    blank: {
      title: 'Blank the screen in presenter mode',
      keys: ['k'],
      keywords: 'black hide pause',
      run: () => setScreenBlank(true),
      enabled: () => view().presenting,
    },
    speaker: {
      title: 'Open the speaker view (notes, next step, timer)',
      keys: ['s'],
      keywords: 'presenter view second screen',
      run: openSpeakerViewBesidePresentation,
    },
    'whole-page': onEscape('End the tour', endTour, isTourActive),
    'close-step': onEscape(
      'Close the opened step',
      () => closeOpenedStep(),
      () => getOpenedStep() !== undefined,
    ),
    'follow-nothing': onEscape(
      'Stop following the word in MapReduce',
      () => view().followWord(undefined),
      isViewFieldSet('followedWord'),
    ),
    'leave-layer': onEscape(
      'Leave this layer and show all layers',
      () => setVisibleStackLayer(undefined),
      isViewFieldSet('lens'),
    ),
    'leave-presenter': onEscape(
      'Exit presenter mode',
      () => view().present(false),
      () => view().presenting,
    ),
  }),
  featureCommandToAppCommand(TOGGLE_QUIZ_MODE_COMMAND),
  ...defineCommands('view', {
    qr: {
      title: 'Show a QR code for this step',
      keys: ['r'],
      run: createDialogOpener('qr'),
      enabled: () => isRunActive() || view().page !== undefined,
    },
    'close-summary': onEscape('Close the summary', closeSummary, isSummaryOpen),
    'release-node': onEscape('Deselect the node', () => view().select(undefined), isViewFieldSet('selected')),
    'zoom-in': { title: 'Zoom in (large figures only)', keys: ['+', '='], ...zoomBy(ZOOM_STEP_FACTOR) },
    'zoom-out': { title: 'Zoom out', keys: ['-'], ...zoomBy(1 / ZOOM_STEP_FACTOR) },
    'zoom-home': { title: 'Reset zoom', keys: ['0'], run: () => camera().controls?.resetZoom(), enabled: canZoom },
    follow: {
      title: 'Turn “Follow the active node” on or off',
      keys: ['v'],
      run: () => camera().follow(!camera().following),
      enabled: canZoom,
    },
    palette: { title: 'Search', keys: ['Mod+k', '/'], run: createDialogOpener('palette') },
    'back-to-lecture': {
      title: 'Return from a search result to the lecture',
      keys: ['Backspace'],
      run: returnFromLectureDetour,
      enabled: () => useLectureDetour.getState() !== undefined,
    },
    help: { title: 'Shortcuts and legend', keys: ['?'], run: createDialogOpener('help') },
  }),
]
