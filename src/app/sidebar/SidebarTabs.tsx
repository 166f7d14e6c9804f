import type { Ref } from 'react'
import { type SidebarTab, useSidebar } from '../../store/sidebar.ts'
import styles from './SidebarTabs.module.css'

const TABS: readonly { readonly id: SidebarTab; readonly label: string }[] = [
  { id: 'step', label: 'Step' },
  { id: 'invariants', label: 'Invariants' },
  { id: 'try', label: 'Try it' },
]

interface Props {
  /** The tabs that have content. */
  readonly tabs: readonly SidebarTab[]
  readonly openTab: SidebarTab
  /** Receives the element in which the count of invariants is rendered. */
  readonly badgeRef: Ref<HTMLSpanElement>
}

/** The tabs of the sidebar on a wide screen. */
export function SidebarTabs({ tabs, openTab, badgeRef }: Props) {
  const showTab = useSidebar((sidebar) => sidebar.showTab)
  return (
    <div className={styles.tabs} role="group" aria-label="Sidebar tabs">
      {TABS.filter(({ id }) => tabs.includes(id)).map(({ id, label }) => (
        <button key={id} type="button" aria-pressed={id === openTab} onClick={() => showTab(id)} data-sidebar-tab={id}>
          {label} {id === 'invariants' && <span ref={badgeRef} />}
        </button>
      ))}
    </div>
  )
}
