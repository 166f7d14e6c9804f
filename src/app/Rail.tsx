import { Fragment, useEffect, useMemo, useState } from 'react'
import type { Scenario } from '../engine/scenario/scenario.ts'
import type { LabViews, Pane } from '../labs/lab.ts'
import { useCanBreak } from '../store/explore/canBreak.ts'
import type { PaneId } from '../store/paneId.ts'
import { type SidebarTab, useSidebar } from '../store/sidebar.ts'
import { useView } from '../store/view.ts'
import { InvariantSlots } from '../ui/invariants/InvariantSummary.tsx'
import styles from './LabPage.module.css'
import { SidebarTabs } from './SidebarTabs.tsx'

const tabOf = (pane: PaneId): SidebarTab => (pane === 'Checks' ? 'invariants' : 'step')

/** Code, state and checks beside the figure. On a narrow screen it shows one of its panes at a time. */
export function Rail({ panes, presenting }: { panes: readonly Pane[]; presenting: boolean }) {
  const [chosen, setTab] = useState<PaneId>()
  // The answer stands among the checks, wherever it was asked for.
  useEffect(
    () =>
      useCanBreak.subscribe(({ asked }, before) => {
        if (asked && !before.asked) useSidebar.getState().showTab('invariants')
      }),
    [],
  )
  const [badge, setBadge] = useState<HTMLElement | null>(null)
  const [alert, setAlert] = useState<HTMLElement | null>(null)
  const slots = useMemo(() => ({ badge, alert }), [badge, alert])
  const chosenTab = useSidebar((sidebar) => sidebar.tab)
  // Why? and What if? take over the whole sidebar.
  const openTab = !presenting && panes.some(({ id }) => id === 'Checks') ? chosenTab : undefined
  const tabPanes = openTab === undefined ? panes : panes.filter(({ id }) => tabOf(id) === openTab)
  const tab = tabPanes.some(({ id }) => id === chosen) ? chosen : tabPanes[0]?.id
  const showOnPhone = (id: PaneId) => {
    setTab(id)
    useSidebar.getState().showTab(tabOf(id))
  }
  const sharing = presenting ? [] : panes.filter(({ id, tabbed }) => tabbed && tabOf(id) === 'step')
  const inFront = useInFront(sharing)
  return (
    <aside className={styles.rail} aria-label="Code, state and invariants">
      {panes.length > 1 && (
        <div className={styles.tabs} role="group" aria-label="Panels">
          {panes.map(({ id, label }) => (
            <button
              key={id}
              type="button"
              aria-pressed={tab === id}
              onClick={() => showOnPhone(id)}
              data-tab={id}
            >
              {label}
            </button>
          ))}
        </div>
      )}
      {openTab && <SidebarTabs badgeRef={setBadge} />}
      <InvariantSlots value={slots}>
        {panes.map((pane) => {
          const { id, Content, kind, onlyNarrow } = pane
          const sharesPlace = sharing.includes(pane)
          const isInClosedTab = openTab !== undefined && tabOf(id) !== openTab
          return (
            <Fragment key={id}>
              {pane === sharing[0] && !isInClosedTab && <SharedPlace panes={sharing} inFront={inFront} />}
              <div
                data-pane={id}
                className={[
                  styles[kind],
                  onlyNarrow && !presenting && styles.onlyNarrow,
                  id === 'Settings' && styles.settings,
                  sharesPlace && styles.tabbed,
                  (isInClosedTab || (sharesPlace && id !== inFront)) && styles.behind,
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
      </InvariantSlots>
      {openTab && openTab !== 'invariants' && <div ref={setAlert} className={styles.alert} />}
    </aside>
  )
}

/**
 * What stands beside the figure of a run: on a projection nothing, until the user asks for the code or for another
 * pane that is made for it.
 */
export function panesOf(
  views: LabViews,
  scenario: Scenario,
  presenting: boolean,
  wanted: PaneId | undefined,
): readonly Pane[] {
  const own = views.panes.filter(({ isFor }) => isFor?.(scenario) ?? true)
  if (presenting)
    return own.filter(({ id, kind, projected }) => id === wanted && (projected || kind === 'code'))
  // A challenge has the rail for its goal: what else there is to see stands behind it, and nothing can be set.
  if (scenario.goal !== undefined) return own.map((pane) => ({ ...pane, tabbed: true }))
  return [
    ...own,
    { id: 'Settings', label: 'Settings', Content: views.Parameters, kind: 'state', onlyNarrow: true },
  ]
}

/** The pane that is shown of those that share a place. The state comes to the front when a node is selected. */
function useInFront(sharing: readonly Pane[]): PaneId | undefined {
  const chosen = useView((view) => view.pane)
  const showPane = useView((view) => view.showPane)
  const selected = useView((view) => view.selected)
  useEffect(() => {
    // A projection keeps what it was given to show.
    if (selected !== undefined && !useView.getState().presenting) showPane('State')
  }, [selected, showPane])
  return sharing.some(({ id }) => id === chosen) ? chosen : sharing[0]?.id
}

/** The names of the panes that share a place of the rail. */
function SharedPlace({ panes, inFront }: { panes: readonly Pane[]; inFront: PaneId | undefined }) {
  const showPane = useView((view) => view.showPane)
  return (
    <div className={styles.shared} role="group" aria-label="Sidebar tabs">
      {panes.map(({ id, label }) => (
        <button key={id} type="button" aria-pressed={id === inFront} onClick={() => showPane(id)}>
          {label}
        </button>
      ))}
    </div>
  )
}
