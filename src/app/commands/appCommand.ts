import type { FeatureCommand } from '../../features/featureCommand.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainView } from '../../store/view.ts'
import { isNavigationPending } from '../routing/pendingNavigation.ts'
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
  readonly repeats?: boolean | (() => boolean)
  run(): void
  enabled(): boolean
}

/** A command without its id and group. By default, a command has no shortcut and is always enabled. */
export type CommandSpec = Partial<AppCommand> & Pick<AppCommand, 'title' | 'run'>

export function defineCommand(group: CommandGroup, id: string, spec: CommandSpec): AppCommand {
  return { id, group, keys: [], enabled: () => true, ...spec }
}

/** Defines several commands of one group. The property names in `specs` become the command ids. */
export function defineCommands(group: CommandGroup, specs: Readonly<Record<string, CommandSpec>>): AppCommand[] {
  return Object.entries(specs).map(([id, spec]) => defineCommand(group, id, spec))
}

/**
 * Returns the run on screen. Returns undefined if another kind of page is shown, such as the home page, or if a
 * navigation is about to replace the run.
 */
export const getActiveRun = () => (mainView.getState().page || isNavigationPending() ? undefined : getVisibleRun())

export const isRunActive = () => getActiveRun() !== undefined

/**
 * Creates the `enabled` function for a command. The command is enabled only if a run is on screen and `condition` is
 * true for that run.
 */
export const createActiveRunPredicate = (condition: (run: LoadedRun) => boolean) => () => {
  const run = getActiveRun()
  return run !== undefined && condition(run)
}

export const featureCommandToAppCommand = (command: FeatureCommand): AppCommand => ({
  ...command,
  enabled: createActiveRunPredicate((run) => command.enabled?.(run) ?? true),
})
