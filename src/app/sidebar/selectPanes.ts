import type { Scenario } from '../../engine/scenario/scenario.ts'
import { LOGICAL_TIME_EVENTS_PANE } from '../../features/logical-time/logicalTimeFeature.tsx'
import type { LabViews } from '../../labs/lab.ts'
import type { PaneId } from '../../store/paneId.ts'
import { sidebarTabOf } from '../../store/sidebar.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { TRY_IT_PANE } from '../try-it/TryItPane.tsx'

/**
 * Returns the panes beside the figure of a run. Presenter mode has none until the user opens one.
 *
 * @param chosenPane the pane that the user chose.
 * @param isLayer whether the page shows only one layer of the run.
 */
export function selectSidebarPanes(
  views: LabViews,
  scenario: Scenario,
  presenting: boolean,
  chosenPane: PaneId | undefined,
  isLayer: boolean,
): readonly SidebarPane[] {
  const labPanes = views.panes.filter(({ appliesTo }) => appliesTo?.(scenario) ?? true)
  if (presenting)
    return labPanes.filter(
      ({ id, kind, showsInPresenterMode }) => id === chosenPane && (showsInPresenterMode || kind === 'code'),
    )
  // In a challenge the goal fills the sidebar, and the parameters are fixed.
  if (scenario.goal !== undefined) return labPanes.map((pane) => ({ ...pane, tabbed: true }))
  return [
    ...labPanes,
    ...(isLayer ? [] : [TRY_IT_PANE]),
    { id: 'Settings', label: 'Settings', Content: views.Parameters, kind: 'state', onlyNarrow: true },
  ]
}

/** Replaces the panes of the Step tab with the events that the user has chosen in the logical time diagram. */
export function withLogicalTimeEventsPane(panes: readonly SidebarPane[]): readonly SidebarPane[] {
  return [LOGICAL_TIME_EVENTS_PANE, ...panes.filter(({ id }) => id === 'Settings' || sidebarTabOf(id) !== 'step')]
}
