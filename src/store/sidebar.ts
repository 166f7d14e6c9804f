import { create } from 'zustand'
import { useSession } from './session.ts'

export type SidebarTab = 'step' | 'invariants'

interface Sidebar {
  readonly tab: SidebarTab
  showTab: (tab: SidebarTab) => void
}

/** The open tab of the sidebar. */
export const useSidebar = create<Sidebar>()((set) => ({
  tab: 'step',
  showTab: (tab) => set({ tab }),
}))

// Each lab opens on its lesson, not on the tab that was last used in another lab.
useSession.subscribe(({ opened }, before) => {
  if (opened?.scenario.lab !== before.opened?.scenario.lab) useSidebar.setState({ tab: 'step' })
})
