import { useEffect } from 'react'
import type { Pane } from '../../labs/lab.ts'
import type { Opened } from '../../store/opened.ts'
import { useSummary } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import { isAtEndOfRun, useSummarySlot } from '../../ui/SummarySlot.tsx'
import { useWalk } from '../export/useWalk.ts'
import { SummaryCard } from './SummaryCard.tsx'

export const SUMMARY: Pane = { id: 'Summary', label: 'Summary', Content: SummaryCard, kind: 'state' }

/**
 * Returns where to render the summary: the stage's slot or the sidebar. Returns undefined before the end of the run.
 */
export function useSummaryPlace(opened: Opened | undefined): HTMLElement | 'sidebar' | undefined {
  const slot = useSummarySlot(({ element }) => element)
  const predicting = useView((view) => view.predicting)
  const isExporting = useWalk((walk) => walk.isCapturing)
  const isDue =
    opened !== undefined && isAtEndOfRun(opened) && opened.scenario.goal === undefined && !predicting && !isExporting
  const isForSidebar = isDue && slot === null
  useEffect(() => {
    if (!isForSidebar) return
    useSummary.setState({ isAvailable: true })
    return () => {
      useSummary.setState({ isAvailable: false })
      if (useView.getState().pane === 'Summary') useView.getState().showPane(undefined)
    }
  }, [isForSidebar])
  return isDue ? (slot ?? 'sidebar') : undefined
}
