import { create } from 'zustand'
import type { PaneId } from './paneId.ts'
import type { LoadedRun } from './session/openRun.ts'

export type SidebarTab = 'step' | 'invariants' | 'try'

/** Returns the sidebar tab that contains a pane when the screen is wide. */
export const sidebarTabOf = (pane: PaneId): SidebarTab =>
  pane === 'Checks' ? 'invariants' : pane === 'TryIt' ? 'try' : 'step'

interface Sidebar {
  readonly tab: SidebarTab
  /** The pane that was chosen last. A narrow screen shows only one pane at a time. */
  readonly pane: PaneId | undefined
  showTab: (tab: SidebarTab) => void
  /** Opens the tab that contains a pane, on wide and narrow screens. */
  reveal: (pane: PaneId) => void
}

const INITIAL = { tab: 'step', pane: undefined } as const

/** The open tab of the sidebar. */
export const useSidebar = create<Sidebar>()((set) => ({
  ...INITIAL,
  showTab: (tab) => set({ tab }),
  reveal: (pane) => set({ pane, tab: sidebarTabOf(pane) }),
}))

/**
 * Returns the sidebar to its first tab when another lab opens. Also leaves the "Try it" tab when another built-in
 * scenario opens.
 */
export function resetSidebarForNewScenario(opened: LoadedRun | undefined, before: LoadedRun | undefined): void {
  const name = opened?.source.builtIn
  const isOtherLesson = name !== undefined && name !== before?.source.builtIn
  if (opened?.scenario.lab !== before?.scenario.lab || (isOtherLesson && useSidebar.getState().tab === 'try'))
    useSidebar.setState(INITIAL)
}
