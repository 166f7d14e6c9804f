import { useMemo } from 'react'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import { LOGICAL_TIME_EVENTS_PANE } from '../../features/logical-time/logicalTimeFeature.tsx'
import { useLogicalTimeSettings } from '../../features/logical-time/settings.ts'
import type { LabViews } from '../../labs/lab.ts'
import { usePreferences } from '../../store/preferences.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { toggleOfPane, useSidebar } from '../../store/sidebar.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'

interface SidePanes {
  /** The panes that apply to the scenario. */
  readonly panes: readonly SidebarPane[]
  /** Undefined while the side panel is closed. */
  readonly open: SidebarPane | undefined
}

/**
 * Returns the pane to show beside the figure. In order of priority, this is the pane that was opened in this lesson,
 * the pane that the lesson opens, and the pane that the user last chose in any lesson.
 */
export function useSidePanes(views: LabViews, scenario: Scenario): SidePanes {
  const presenting = useIsPresenting()
  const { hasActivity, isStudying } = useCurrentLectureStopStore()
  const isPrinting = useMediaQuery('print')
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const paneOfKeyStep = useView((view) => view.pane)
  const chosen = useSidebar(({ pane }) => pane)
  const remembered = usePreferences(({ sidePanel }) => sidePanel)
  const hasChosenEvents = Boolean(useLogicalTimeSettings()?.events?.length)
  const panes = useMemo(() => views.panes.filter(({ appliesTo }) => appliesTo?.(scenario) ?? true), [views, scenario])
  const find = (wanted: string | undefined) =>
    findById(panes, wanted) ?? panes.find(({ id }) => toggleOfPane(id) === wanted)
  if (hasActivity) return { panes, open: undefined }
  if (isStudying) return { panes, open: paneOfKeyStep === 'Code' ? find('Code') : undefined }
  if (presenting) return { panes, open: panes.find((pane) => pane.id === paneOfKeyStep && pane.showsInPresenterMode) }
  if (isPrinting) return { panes, open: find('State') }
  if (hasChosenEvents && (chosen ?? 'Events') === 'Events') return { panes, open: LOGICAL_TIME_EVENTS_PANE }
  if (chosen !== undefined) return { panes, open: find(chosen) }
  const ofLesson = panes.find(
    ({ id, opensByDefault }) =>
      opensByDefault === true ||
      (opensByDefault === 'besideFigure' && !isNarrow) ||
      (id === 'Code' && paneOfKeyStep === id),
  )
  return { panes, open: ofLesson ?? find(remembered) }
}
