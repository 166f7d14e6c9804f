import { indexItemsBy } from '../../engine/text/collections.ts'
import type { LabCommand } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { CORE_TOPICS, formatTopicPath } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { usePreferences } from '../../store/preferences.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { listSearchableCommands } from '../../store/searchableCommands.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import { describeBranchOrigin } from '../../ui/timeline/timelineText.ts'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { listLectureEditorCommands } from '../lecture/editor/draftCommands.ts'
import { ADD_KEY_STEPS_TO_LECTURE_COMMAND, ADD_TO_LECTURE_COMMAND } from '../lecture/editor/editorCommands.ts'
import { lectureCommands } from '../lecture/lectureCommands.ts'
import { downloadScenario } from '../routing/downloadScenario.ts'
import { openNewScenario } from '../routing/newScenario.ts'
import { openFilePicker } from '../routing/scenarioFiles.ts'
import { copyEmbedCode, copyLinkToCurrentStep } from '../routing/shareLinks.ts'
import { rememberPresentedScreen } from '../search/lectureDetour.ts'
import { openSearchTarget } from '../search/openSearchTarget.ts'
import { toggleTheme } from '../shell/useTheme.ts'
import { OWN_CODE_TOOLS } from '../topic/ownCodeTools.ts'
import { startTour } from '../tour/tourStore.ts'
import {
  type AppCommand,
  createActiveRunPredicate,
  defineCommand,
  defineCommands,
  getActiveRun,
  isRunActive,
} from './appCommand.ts'
import { commandsWithShortcuts } from './keyCommands.ts'
import { protectingAnswer, seekToStep } from './stepCommands.ts'

const otherCommands: readonly AppCommand[] = [
  ...defineCommands('view', {
    home: {
      title: 'Go to the home page',
      run: () => openSearchTarget({ path: '/' }),
      enabled: () => mainView.getState().page?.kind !== 'home',
    },
    'first-minute': { title: 'Restart the tour', keywords: 'introduction tutorial first minute', run: startTour },
  }),
  ...defineCommands('scenarios', {
    rename: { title: 'Rename this scenario', run: createDialogOpener('rename'), enabled: isRunActive },
    'open-file': { title: 'Open a scenario file', run: openFilePicker },
  }),
  ...defineCommands('share', {
    'copy-link': { title: 'Copy link to this step', run: () => void copyLinkToCurrentStep(), enabled: isRunActive },
    'copy-embed-code': {
      title: 'Copy embed code for a web page or slides',
      keywords: 'iframe slides reveal.js',
      run: () => void copyEmbedCode(),
      enabled: isRunActive,
    },
    export: {
      title: 'Save scenario as a file',
      keywords: 'export download json',
      run: downloadScenario,
      enabled: isRunActive,
    },
    'add-to-lecture': {
      title: ADD_TO_LECTURE_COMMAND.label,
      run: ADD_TO_LECTURE_COMMAND.run,
      enabled: () => isRunActive() || mainView.getState().page?.kind === 'lab',
    },
    'add-key-steps-to-lecture': {
      title: ADD_KEY_STEPS_TO_LECTURE_COMMAND.label,
      run: ADD_KEY_STEPS_TO_LECTURE_COMMAND.run,
      enabled: isRunActive,
    },
    'take-along': {
      title: 'Export as an image, slides, a handout or a trace',
      keywords: 'svg png powerpoint pptx pdf gif jsonl download',
      run: createDialogOpener('take-along'),
      enabled: () => isRunActive() || mainView.getState().page?.kind === 'lab',
    },
  }),
  ...defineCommands('view', {
    'about-run': { title: 'About this run', run: createDialogOpener('run'), enabled: isRunActive },
    glossary: { title: 'Glossary', run: createDialogOpener('glossary') },
    theme: { title: 'Switch light/dark theme', run: toggleTheme },
    'system-theme': {
      title: 'Use the system’s light/dark theme',
      run: () => usePreferences.getState().setTheme('system'),
      enabled: () => usePreferences.getState().theme !== 'system',
    },
  }),
]

const createPageCommand = (title: string, path: string, keywords: string) =>
  defineCommand('topics', `page${path.replaceAll('/', '-')}`, {
    title,
    keywords,
    run: () => openSearchTarget({ path }),
  })

const topicCommands = [
  ...CORE_TOPICS.map((topic) =>
    createPageCommand(`${topic.title}: one-page summary`, `${formatTopicPath(topic)}/summary`, 'print sheet'),
  ),
  createPageCommand('Teach', '/teach', 'instructors lectures present'),
  createPageCommand('Practice', '/practice', 'problems exercises quiz'),
  createPageCommand('Mock exam', '/practice/exam', 'practice test'),
  createPageCommand('Grade hand-ins', '/grade', 'assignment results class'),
  ...Object.entries(OWN_CODE_TOOLS).map(([id, { title, note, open }]) =>
    defineCommand('topics', `own-code-${id}`, { title, keywords: note, run: open }),
  ),
  defineCommand('topics', 'export-problems', {
    title: 'Teach: export problems',
    keywords: 'worksheet quiz Moodle QTI',
    run: createDialogOpener('export-problems'),
  }),
]

/** The actions and layers of the run on screen. A title that another command has is listed only once. */
function listCommandsOfFigure(known: readonly AppCommand[]): AppCommand[] {
  const byTitle = indexItemsBy(listSearchableCommands(), ({ title }) => title)
  return [...byTitle.values()]
    .filter(({ title }) => !known.some((command) => command.title === title))
    .map(({ group, ...spec }) => defineCommand(group, `figure-${spec.title}`, spec))
}

/**
 * Returns all enabled commands, in the order of the palette.
 *
 * @param labCommands the commands of the current lab.
 */
export function listCommands(labCommands: readonly LabCommand[] = []): readonly AppCommand[] {
  const run = getActiveRun()
  // An unanswered question offers no changes of its run.
  const isAllowed = ({ group }: AppCommand) =>
    group !== 'actions' || !useCurrentLectureStopStore.getState().isQuestionOpen
  const commands = [
    ...commandsWithShortcuts,
    ...labCommands.map((command) => defineCommand('actions', command.id, command)).filter(isAllowed),
    ...(run === undefined ? [] : branchCommands(run)),
    ...topicCommands,
    ...lectureCommands,
    ...listLectureEditorCommands().map(({ id, label, run }) =>
      defineCommand('lectures', id, { title: label, keywords: 'editor draft', run }),
    ),
    ...newScenarioCommands,
    ...otherCommands,
  ].filter((command) => command.enabled())
  return [...commands, ...listCommandsOfFigure(commands)]
}

/** Creates a command such as "Go to step 12". It is enabled only if the run has that step. */
export function createGoToStepCommand(step: number): AppCommand {
  return defineCommand('steps', `step-${step}`, {
    title: `Go to step ${step}`,
    ...protectingAnswer({
      run: () => seekToStep(getActiveRun()?.recording.stopAt(step)),
      enabled: createActiveRunPredicate(({ recording, length }) => step <= recording.timelinePositionOf(length)),
    }),
  })
}

/** A core topic offers “Build your own” instead. */
const newScenarioCommands = LABS.filter(({ id }) => !CORE_TOPICS.some(({ lab }) => lab === id)).map((lab) =>
  defineCommand('scenarios', `new-${lab.id}`, {
    title: `New scenario: ${lab.title}`,
    keywords: 'blank create',
    run() {
      rememberPresentedScreen()
      lab.loadContents().then(openNewScenario, () => showLoadErrorNotice('the topic'))
    },
  }),
)

/** Returns one command per branch, labeled as in the branch picker: "Run 2: after step 8: crash 58". */
function branchCommands({ tree, branch: current, protocol, recording }: LoadedRun): AppCommand[] {
  if (tree.branches.length === 1) return []
  return tree.branches.map((branch) => {
    const past = branch.origin && (tree.recording(branch.origin.parent) ?? recording)
    return defineCommand('branches', `branch-${branch.id}`, {
      title: `Run ${branch.id + 1}: ${describeBranchOrigin(branch, protocol, past)}`,
      run: () => {
        stopPlayback()
        mainSession.getState().switchTo(branch.id)
      },
      enabled: () => branch.id !== current,
    })
  })
}
