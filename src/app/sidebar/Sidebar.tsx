import { X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { chooseSidePane, revealPane, toggleOfPane, useSidebar } from '../../store/sidebar.ts'
import { useChosenNode } from '../../store/view.ts'
import { IconButton } from '../../ui/controls/IconButton.tsx'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { FeatureSlot } from '../../ui/slots.tsx'
import styles from './Sidebar.module.css'

/** If the summary card leaves this much height for a pane, the panel does not scroll, which would cut the card off. */
const MIN_VISIBLE_PANE_HEIGHT = 120

interface Props {
  readonly panes: readonly SidebarPane[]
  /** The pane to show. If it is not one of `panes`, it belongs to a feature and has its own heading. */
  readonly open: SidebarPane | undefined
  /** Whether a pane has its tabs and a Close button. */
  readonly hasHeader: boolean
  /** Stays at the bottom of every pane of the lab, except the Invariants pane. */
  readonly alert: ReactNode
  /** The summary card, at the end of a run. */
  readonly summary: ReactNode
}

/** The panel beside the figure, or below it on a narrow screen. It shows one pane at a time. */
export function Sidebar({ panes, open, hasHeader, alert, summary }: Props) {
  const toggle = open && hasHeader && panes.includes(open) ? toggleOfPane(open.id) : undefined
  return (
    <aside className={styles.sidebar} aria-label="Code, state and invariants">
      {summary && (
        <div className={styles.summary} data-pane="Summary">
          {summary}
        </div>
      )}
      {toggle && <SidebarHeader tabs={panes.filter(({ id }) => toggleOfPane(id) === toggle)} open={open} />}
      {open && (
        <div key={open.id} className={open.id === 'Code' ? styles.code : styles.pane} data-pane={open.id}>
          <open.Content />
        </div>
      )}
      {toggle === 'State' && open?.id !== 'Goal' && <FeatureSlot name="SidebarFooter" />}
      {toggle && toggle !== 'Checks' && <div className={styles.alert}>{alert}</div>}
    </aside>
  )
}

function SidebarHeader({ tabs, open }: { tabs: readonly SidebarPane[]; open: SidebarPane | undefined }) {
  const selected = useChosenNode()
  // The card follows the selection by itself.
  const hasStateTab = open?.id !== 'Beliefs' && tabs.some(({ id }) => id === 'State')
  const selectedBefore = useRef(selected)
  useEffect(() => {
    // The user has just selected a node, so its state replaces any other tab.
    if (selected !== undefined && selected !== selectedBefore.current && hasStateTab) revealPane('State')
    selectedBefore.current = selected
  }, [selected, hasStateTab])
  const header = useRef<HTMLElement>(null)
  // At the end of a run, the summary comes first and could hide the pane that the user has just opened.
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls whenever another pane opens
  useEffect(() => {
    const panel = header.current?.parentElement
    const summary = header.current?.previousElementSibling
    if (!panel || !summary || useSidebar.getState().pane === undefined) return
    if (panel.clientHeight - summary.clientHeight < MIN_VISIBLE_PANE_HEIGHT) panel.scrollTop = summary.clientHeight
  }, [open?.id])
  return (
    <header className={styles.head} ref={header}>
      {tabs.length === 1 ? (
        <h2>{open?.label}</h2>
      ) : (
        <div className={styles.tabs} role="group" aria-label="Sidebar tabs">
          {tabs.map(({ id, label }) => (
            <button key={id} type="button" aria-pressed={id === open?.id} onClick={() => revealPane(id)} data-tab={id}>
              {label}
            </button>
          ))}
        </div>
      )}
      <IconButton className={styles.close} label="Close the panel" onClick={closeSidebar}>
        <X size={16} />
      </IconButton>
    </header>
  )
}

function closeSidebar(): void {
  // The clicked button is about to be unmounted, so move the focus to the toggle that opens the panel again.
  document.querySelector<HTMLElement>('[data-toggle][aria-pressed="true"]:not([data-toggle="Messages"])')?.focus()
  chooseSidePane('closed')
}
