import type { Ref } from 'react'
import { type SidebarTab, useSidebar } from '../store/sidebar.ts'
import styles from './SidebarTabs.module.css'

const TABS: readonly { readonly id: SidebarTab; readonly label: string }[] = [
  { id: 'step', label: 'Step' },
  { id: 'invariants', label: 'Invariants' },
]

/** The tabs of the sidebar on a wide screen. `badgeRef` receives the slot for the count of invariants. */
export function SidebarTabs({ badgeRef }: { badgeRef: Ref<HTMLSpanElement> }) {
  const { tab, showTab } = useSidebar()
  return (
    <div className={styles.tabs} role="group" aria-label="Sidebar tabs">
      {TABS.map(({ id, label }) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === tab}
          onClick={() => showTab(id)}
          data-sidebar-tab={id}
        >
          {label} {id === 'invariants' && <span ref={badgeRef} />}
        </button>
      ))}
    </div>
  )
}
