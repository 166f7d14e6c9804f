import type { LabCommand, LabWithContents } from '../../labs/lab.ts'
import { findTopic, TOPICS } from '../../labs/topics.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { usePreferences } from '../../store/preferences.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { describeBranchOrigin } from '../../ui/timeline/timelineText.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { lectureCommands } from '../lecture/lectureCommands.ts'
import { copyEmbedCode, copyStepLink, openBuiltInScenario, openLabPage } from '../routing/links.ts'
import { openNewScenario } from '../routing/newScenario.ts'
import { openPath } from '../routing/openPath.ts'
import { exportScenario, openFilePicker } from '../routing/scenarioFiles.ts'
import { toggleTheme } from '../shell/useTheme.ts'
import { startTour } from '../tour/tourStore.ts'
import {
  type AppCommand,
  getActiveRun,
  getActiveRunLength,
  isRunActive,
  keyCommands,
  seekToStep,
} from './keyCommands.ts'

const otherCommands: readonly AppCommand[] = [
  {
    id: 'home',
    title: 'Go to the home page',
    group: 'view',
    keys: [],
    run: () => {
      location.hash = '/'
    },
    enabled: () => useView.getState().page?.kind !== 'home',
  },
  {
    id: 'first-minute',
    title: 'Restart the tour',
    keywords: 'introduction tutorial first minute',
    group: 'view',
    keys: [],
    run: startTour,
    enabled: () => true,
  },
  {
    id: 'rename',
    title: 'Rename this scenario',
    group: 'scenarios',
    keys: [],
    run: () => useDialogs.getState().show('rename'),
    enabled: isRunActive,
  },
  {
    id: 'open-file',
    title: 'Open a scenario file',
    group: 'scenarios',
    keys: [],
    run: openFilePicker,
    enabled: () => true,
  },
  {
    id: 'copy-link',
    title: 'Copy link to this step',
    group: 'share',
    keys: [],
    run: () => void copyStepLink(),
    enabled: isRunActive,
  },
  {
    id: 'copy-embed-code',
    title: 'Copy embed code for a web page or slides',
    group: 'share',
    keys: [],
    keywords: 'iframe slides reveal.js',
    run: () => void copyEmbedCode(),
    enabled: isRunActive,
  },
  {
    id: 'export',
    title: 'Save scenario as a file',
    keywords: 'export download json',
    group: 'share',
    keys: [],
    run: exportScenario,
    enabled: isRunActive,
  },
  {
    id: 'take-along',
    title: 'Export as an image, slides, a handout or a trace',
    keywords: 'svg png powerpoint pptx pdf gif jsonl download',
    group: 'share',
    keys: [],
    run: () => useDialogs.getState().show('take-along'),
    enabled: isRunActive,
  },
  {
    id: 'about-run',
    title: 'About this run',
    group: 'view',
    keys: [],
    run: () => useDialogs.getState().show('run'),
    enabled: isRunActive,
  },
  {
    id: 'glossary',
    title: 'Glossary',
    group: 'view',
    keys: [],
    run: () => useDialogs.getState().show('glossary'),
    enabled: () => true,
  },
  {
    id: 'theme',
    title: 'Switch light/dark theme',
    group: 'view',
    keys: [],
    run: toggleTheme,
    enabled: () => true,
  },
  {
    id: 'system-theme',
    title: 'Use the system’s light/dark theme',
    group: 'view',
    keys: [],
    run: () => usePreferences.getState().setTheme('system'),
    enabled: () => usePreferences.getState().theme !== 'system',
  },
]

const topicCommands = TOPICS.map(
  ({ id, title, path }): AppCommand => ({
    id: `topic-${id}`,
    title,
    group: 'topics',
    keys: [],
    run: () => openPath(path),
    enabled: () => true,
  }),
)

/**
 * Returns all enabled commands, in the order of the palette.
 *
 * @param labCommands the commands of the current lab.
 */
export function listCommands(
  labs: readonly LabWithContents[],
  labCommands: readonly LabCommand[] = [],
): readonly AppCommand[] {
  const session = getActiveRun()
  return [
    ...keyCommands,
    ...labCommands.map((command): AppCommand => ({ group: 'actions', ...command, keys: [] })),
    ...(session === undefined ? [] : branchCommands(session)),
    ...topicCommands,
    ...lectureCommands,
    ...labs.flatMap(createOpenCommands),
    ...otherCommands,
  ].filter((command) => command.enabled())
}

/** Creates a command such as "Go to step 12". It is enabled only if the run has that step. */
export function createGoToStepCommand(step: number): AppCommand {
  return {
    id: `step-${step}`,
    title: `Go to step ${step}`,
    group: 'steps',
    keys: [],
    run: () => seekToStep(getActiveRun()?.recording.stopAt(step)),
    enabled: () => step <= (getActiveRun()?.recording.timelinePositionOf(getActiveRunLength()) ?? -1),
  }
}

function createOpenCommands(lab: LabWithContents): AppCommand[] {
  const openTitle = (name: string, title: string) => {
    const topic = findTopic(lab.id, name)?.title ?? lab.title
    return title.startsWith(`${topic}:`) ? `Open ${title}` : `Open ${topic}: ${title}`
  }
  const open = lab.scenarios.map(
    ({ name, title, keywords, group = '' }): AppCommand => ({
      id: `open-${lab.id}-${name}`,
      keywords: `${group} ${keywords ?? ''}`,
      title: openTitle(name, title),
      group: name.startsWith(`${lab.id}-challenge-`) ? 'challenges' : 'scenarios',
      keys: [],
      run: () => openBuiltInScenario(lab.id, name),
      enabled: () => true,
    }),
  )
  const pages = lab.pages.map(
    ({ id, title, hint }): AppCommand => ({
      keywords: hint,
      id: `page-${lab.id}-${id}`,
      title: openTitle(id, title),
      group: 'scenarios',
      keys: [],
      run: () => openLabPage(lab.id, id),
      enabled: () => true,
    }),
  )
  const newScenarioCommand: AppCommand = {
    id: `new-${lab.id}`,
    title: `New scenario: ${lab.title}`,
    keywords: 'build your own blank create',
    group: 'scenarios',
    keys: [],
    run: () => void openNewScenario(lab),
    enabled: () => true,
  }
  return [...open, ...pages, newScenarioCommand]
}

/** Returns one command per branch, labeled as in the branch picker: "Branch 2: after step 8: crash 58". */
function branchCommands({ tree, branch: current, protocol, recording }: OpenRun): AppCommand[] {
  if (tree.branches.length === 1) return []
  return tree.branches.map((branch) => {
    const past = branch.origin && (tree.recording(branch.origin.parent) ?? recording)
    return {
      id: `branch-${branch.id}`,
      title: `Branch ${branch.id + 1}: ${describeBranchOrigin(branch, protocol, past)}`,
      group: 'branches',
      keys: [],
      run: () => {
        stopPlayback()
        useSession.getState().switchTo(branch.id)
      },
      enabled: () => branch.id !== current,
    }
  })
}
