import { useEffect } from 'react'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useRunSummary } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { isAtEndOfRun, useSummarySlot } from '../../ui/stage/SummarySlot.tsx'
import { useCaptureState } from '../export/useCaptureState.ts'
import { SummaryCard } from './SummaryCard.tsx'

export const SUMMARY_PANE: SidebarPane = { id: 'Summary', label: 'Summary', Content: SummaryCard, kind: 'state' }

/**
 * Returns where to render the summary: the stage's slot or the sidebar. Returns undefined before the end of the run.
 */
export function useSummaryTarget(opened: OpenRun | undefined): HTMLElement | 'sidebar' | undefined {
  const slot = useSummarySlot(({ element }) => element)
  const revealsFuture = useView((view) => view.revealsFuture)
  const isExporting = useCaptureState((walk) => walk.isCapturing)
  const isDue =
    opened !== undefined && isAtEndOfRun(opened) && opened.scenario.goal === undefined && revealsFuture && !isExporting
  const isForSidebar = isDue && slot === null
  useEffect(() => {
    if (!isForSidebar) return
    useRunSummary.setState({ isAvailable: true })
    return () => {
      useRunSummary.setState({ isAvailable: false })
      if (useView.getState().pane === 'Summary') useView.getState().showPane(undefined)
    }
  }, [isForSidebar])
  return isDue ? (slot ?? 'sidebar') : undefined
}
