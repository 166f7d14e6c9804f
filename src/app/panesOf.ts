import type { Scenario } from '../engine/scenario/scenario.ts'
import type { LabViews, SidebarPane } from '../labs/lab.ts'
import type { PaneId } from '../store/paneId.ts'
import { TRY_IT } from './tryIt/TryIt.tsx'

/**
 * Returns the panes beside the figure of a run. Presenter mode has none until the user opens one.
 *
 * @param chosenPane the pane that the user chose.
 * @param isLayer whether the page shows only one layer of the run.
 */
export function panesOf(
  views: LabViews,
  scenario: Scenario,
  presenting: boolean,
  wanted: PaneId | undefined,
  isLayer: boolean,
): readonly SidebarPane[] {
  const own = views.panes.filter(({ appliesTo }) => appliesTo?.(scenario) ?? true)
  if (presenting)
    return own.filter(
      ({ id, kind, showsInPresenterMode }) => id === wanted && (showsInPresenterMode || kind === 'code'),
    )
  // In a challenge the goal fills the sidebar, and the parameters are fixed.
  if (scenario.goal !== undefined) return own.map((pane) => ({ ...pane, tabbed: true }))
  return [
    ...own,
    ...(isLayer ? [] : [TRY_IT]),
    { id: 'Settings', label: 'Settings', Content: views.Parameters, kind: 'state', onlyNarrow: true },
  ]
}
