import { type ComponentType, Fragment, useEffect, useMemo, useState } from 'react'
import type { PaneId } from '../../store/paneId.ts'
import { sidebarTabOf, useSidebar } from '../../store/sidebar.ts'
import { useView, useViewStore } from '../../store/view.ts'
import { InvariantPortalTargetsContext } from '../../ui/invariants/InvariantSummary.tsx'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { FeatureSlot } from '../../ui/slots.tsx'
import styles from './Sidebar.module.css'
import { SidebarTabs } from './SidebarTabs.tsx'

/** These panes get more height on a phone. */
const TALL_PANES: readonly PaneId[] = ['Summary', 'TryIt']

interface Props {
  readonly panes: readonly SidebarPane[]
  readonly presenting: boolean
  readonly QuickSettings: ComponentType | undefined
}

/** The sidebar beside the figure. On a narrow screen it shows one of its panes at a time. */
export function Sidebar({ panes, presenting, QuickSettings }: Props) {
  const { tab: chosenTab, pane: chosen, reveal } = useSidebar()
  const has = (pane: PaneId) => panes.some(({ id }) => id === pane)
  const [badge, setBadge] = useState<HTMLElement | null>(null)
  const [alert, setAlert] = useState<HTMLElement | null>(null)
  const slots = useMemo(() => ({ badge, alert }), [badge, alert])
  const tabs = [...new Set(panes.map(({ id }) => sidebarTabOf(id)))]
  const openTab = presenting || !has('Checks') ? undefined : tabs.includes(chosenTab) ? chosenTab : 'step'
  const tabPanes = openTab === undefined ? panes : panes.filter(({ id }) => sidebarTabOf(id) === openTab)
  const tab = tabPanes.some(({ id }) => id === chosen) ? chosen : tabPanes[0]?.id
  const tabbedPanes = presenting ? [] : panes.filter(({ id, tabbed }) => tabbed && sidebarTabOf(id) === 'step')
  const inFront = useActiveTabbedPane(tabbedPanes)
  const heightOf = (pane: SidebarPane) =>
    tabbedPanes.includes(pane) ? 'tabbed' : TALL_PANES.includes(pane.id) ? 'full' : pane.kind
  // The Summary pane opens automatically at the end of a run. It then takes the height of the pane that it replaces, so
  // that the figure keeps its size.
  const replaced = tab === 'Summary' && chosen !== 'Summary' ? tabPanes[1] : undefined
  return (
    <aside className={styles.sidebar} aria-label="Code, state and invariants">
      {panes.length > 1 && (
        <div className={styles.tabs} role="group" aria-label="Panels">
          {panes.map(({ id, label }) => (
            <button key={id} type="button" aria-pressed={tab === id} onClick={() => reveal(id)} data-tab={id}>
              {label}
            </button>
          ))}
        </div>
      )}
      {QuickSettings && has('Settings') && (
        <div className={`${styles.quickSettings} ${tab === 'Settings' ? styles.shown : ''}`} data-quick-settings>
          <QuickSettings />
        </div>
      )}
      {openTab && <SidebarTabs tabs={tabs} openTab={openTab} badgeRef={setBadge} />}
      <InvariantPortalTargetsContext value={slots}>
        {panes.map((pane) => {
          const { id, Content, kind, onlyNarrow } = pane
          const isTabbed = tabbedPanes.includes(pane)
          const isInClosedTab = openTab !== undefined && sidebarTabOf(id) !== openTab
          return (
            <Fragment key={id}>
              {pane === tabbedPanes[0] && !isInClosedTab && (
                <TabbedPaneSwitcher panes={tabbedPanes} inFront={inFront} />
              )}
              <div
                data-pane={id}
                data-shown={tab === id ? heightOf(replaced ?? pane) : undefined}
                className={[
                  styles[kind],
                  onlyNarrow && !presenting && styles.onlyNarrow,
                  id === 'Settings' && styles.settings,
                  isTabbed && styles.tabbed,
                  (isInClosedTab || (isTabbed && id !== inFront)) && styles.behind,
                  kind !== 'code' && presenting && styles.projected,
                  tab === id && styles.shown,
                ]
                  .filter(Boolean)
                  .join(' ')}
              >
                <Content />
              </div>
            </Fragment>
          )
        })}
      </InvariantPortalTargetsContext>
      {openTab === 'step' && (
        <div className={styles.why}>
          <FeatureSlot name="SidebarFooter" />
        </div>
      )}
      {openTab && openTab !== 'invariants' && <div ref={setAlert} className={styles.alert} />}
    </aside>
  )
}

/** Returns which of the tabbed panes is visible. Selecting a node brings the State pane to the front. */
function useActiveTabbedPane(tabbedPanes: readonly SidebarPane[]): PaneId | undefined {
  const chosen = useView((view) => view.pane)
  const showPane = useView((view) => view.showPane)
  const selected = useView((view) => view.selected)
  const store = useViewStore()
  useEffect(() => {
    // Presenter mode keeps the pane that the presenter chose.
    if (selected !== undefined && !store.getState().presenting) showPane('State')
  }, [selected, showPane, store])
  return tabbedPanes.some(({ id }) => id === chosen) ? chosen : tabbedPanes[0]?.id
}

/** The tab buttons for the panes that share one slot in the sidebar. */
function TabbedPaneSwitcher({ panes, inFront }: { panes: readonly SidebarPane[]; inFront: PaneId | undefined }) {
  const showPane = useView((view) => view.showPane)
  const hasChosen = useView((view) => panes.some(({ id }) => id === view.pane))
  // If the State pane is visible and the user has not chosen a pane yet, show one button that opens another pane
  // instead of all tabs. A challenge starts with a different pane, so it shows all tabs.
  const opener = hasChosen || inFront !== 'State' ? undefined : panes.find((pane) => pane.collapsedLabel)
  return (
    <div className={styles.shared} role="group" aria-label="Sidebar tabs">
      {(opener ? [opener] : panes).map(({ id, label }) => (
        <button key={id} type="button" aria-pressed={id === inFront} onClick={() => showPane(id)}>
          {opener?.collapsedLabel ?? label}
        </button>
      ))}
    </div>
  )
}
