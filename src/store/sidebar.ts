import { create } from 'zustand'
import type { PaneId } from './paneId.ts'
import { usePreferences } from './preferences.ts'
import type { LoadedRun } from './session/openRun.ts'

/** The three buttons that share the side panel. State stands for all of a lab's other panes. */
export type SidePanelToggle = 'Code' | 'State' | 'Checks'

export const toggleOfPane = (pane: PaneId): SidePanelToggle => (pane === 'Code' || pane === 'Checks' ? pane : 'State')

/**
 * The pane that was opened in this lesson, or `closed`. While it is undefined, the lesson and the user's preferences
 * decide.
 */
export const useSidebar = create<{ readonly pane: PaneId | 'closed' | undefined }>()(() => ({ pane: undefined }))

/** Opens a pane for a feature that needs it. The next lesson does not remember this. */
export const revealPane = (pane: PaneId): void => useSidebar.setState({ pane })

/** Opens a pane, or closes the side panel, and remembers this as the user's choice. */
export function chooseSidePane(pane: PaneId | 'closed'): void {
  useSidebar.setState({ pane })
  usePreferences.setState({ sidePanel: pane === 'closed' ? undefined : toggleOfPane(pane) })
}

/** Undoing an edit makes a scenario built-in again. That is the same lesson, so its pane must stay open. */
let lastBuiltInName: string | undefined

export function resetSidebarForNewScenario(opened: LoadedRun | undefined, before: LoadedRun | undefined): void {
  const name = opened?.source.builtIn
  const isOtherLesson = name !== undefined && name !== (before?.source.builtIn ?? lastBuiltInName)
  lastBuiltInName = name ?? lastBuiltInName
  if (isOtherLesson || opened?.scenario.lab !== before?.scenario.lab) useSidebar.setState({ pane: undefined })
}
