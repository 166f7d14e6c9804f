import type { LabCommand } from '../../labs/lab.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { revealPane } from '../../store/sidebar.ts'
import { mainView } from '../../store/view.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'

const view = () => mainView.getState()

/** Returns commands that bring a pane to the front or, in presenter mode, show it beside the figure. */
export function createPaneCommands(panes: readonly SidebarPane[]): readonly LabCommand[] {
  const canShow = ({ appliesTo }: SidebarPane) => {
    const opened = getVisibleRun()
    const isApplicable = opened !== undefined && (appliesTo?.(opened.scenario) ?? true)
    return isApplicable && view().page === undefined
  }
  const show = (pane: SidebarPane): LabCommand => ({
    id: `pane-${pane.id}`,
    title: `Show ${pane.label}`,
    group: 'view',
    run() {
      view().showPane(pane.showsInPresenterMode && (view().presenting || pane.id !== 'Code') ? pane.id : undefined)
      revealPane(pane.id)
    },
    enabled: () => canShow(pane) && (!view().presenting || pane.showsInPresenterMode === true),
  })
  return panes.map(show)
}
