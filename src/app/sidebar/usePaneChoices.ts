import { useMemo } from 'react'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import { LOGICAL_TIME_EVENTS_PANE } from '../../features/logical-time/logicalTimeFeature.tsx'
import { useLogicalTimeSettings } from '../../features/logical-time/settings.ts'
import type { LabViews } from '../../labs/lab.ts'
import { usePreferences } from '../../store/preferences.ts'
import { toggleOfPane, useSidebar } from '../../store/sidebar.ts'
import { useView } from '../../store/view.ts'
import { createBeliefPane } from '../../ui/beliefs/BeliefPane.tsx'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'

/** The panes that a layout can show beside the figure. */
export interface PaneChoices {
  /** The panes that apply to the scenario. */
  readonly panes: readonly SidebarPane[]
  /** The pane that the key step or a shortcut has asked for. */
  readonly ofScreen: SidebarPane | undefined
  /**
   * In order of priority, the pane that was opened in this lesson, the pane that the lesson opens, and the pane that
   * the user last chose in any lesson.
   */
  readonly ofUser: SidebarPane | undefined
}

export function usePaneChoices(views: LabViews, scenario: Scenario): PaneChoices {
  const isPrinting = useMediaQuery('print')
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const paneOfKeyStep = useView((view) => view.pane)
  const chosen = useSidebar(({ pane }) => pane)
  const remembered = usePreferences(({ sidePanel }) => sidePanel)
  const hasChosenEvents = Boolean(useLogicalTimeSettings()?.events?.length)
  const all = useMemo(() => (views.beliefs ? [createBeliefPane(views.beliefs), ...views.panes] : views.panes), [views])
  const panes = useMemo(() => all.filter(({ appliesTo }) => appliesTo?.(scenario) ?? true), [all, scenario])
  const find = (wanted: string | undefined) =>
    findById(panes, wanted) ?? panes.find(({ id }) => toggleOfPane(id) === wanted)
  function findPaneOfUser(): SidebarPane | undefined {
    // The card is printed beside the figure.
    if (isPrinting)
      return findById(panes, 'State') ?? panes.find(({ id }) => id !== 'Beliefs' && toggleOfPane(id) === 'State')
    if (hasChosenEvents && (chosen ?? 'Events') === 'Events') return LOGICAL_TIME_EVENTS_PANE
    if (chosen !== undefined) return find(chosen)
    const ofLesson = panes.find(
      ({ id, opensByDefault }) =>
        opensByDefault === true ||
        (opensByDefault === 'besideFigure' && !isNarrow) ||
        (id === 'Code' && paneOfKeyStep === id),
    )
    return ofLesson ?? (remembered === 'State' ? find('Beliefs') : undefined) ?? find(remembered)
  }
  return { panes, ofScreen: findById(panes, paneOfKeyStep), ofUser: findPaneOfUser() }
}
