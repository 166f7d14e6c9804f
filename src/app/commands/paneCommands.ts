import type { LabCommand } from '../../labs/lab.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { useSidebar } from '../../store/sidebar.ts'
import { mainView } from '../../store/view.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'

/** In a narrower window, every pane has its own visible tab, so no commands are needed to open the panes. */
const MIN_WIDTH_px = 900

const view = () => mainView.getState()

/** Returns commands that bring a pane to the front or, in presenter mode, show it beside the figure. */
export function createPaneCommands(panes: readonly SidebarPane[]): readonly LabCommand[] {
  const canShow = ({ appliesTo }: SidebarPane) => {
    const opened = getVisibleRun()
    const isApplicable = opened !== undefined && (appliesTo?.(opened.scenario) ?? true)
    return isApplicable && view().page === undefined && window.innerWidth >= MIN_WIDTH_px
  }
  const show = (pane: SidebarPane): LabCommand => ({
    id: `pane-${pane.id}`,
    title: `Show ${pane.label}`,
    group: 'view',
    run() {
      view().showPane(pane.id)
      useSidebar.getState().reveal(pane.id)
    },
    enabled: () =>
      canShow(pane) &&
      (view().presenting ? pane.showsInPresenterMode === true : pane.tabbed === true || pane.id === 'Checks'),
  })
  return panes.filter(({ tabbed, showsInPresenterMode }) => tabbed || showsInPresenterMode).map(show)
}
