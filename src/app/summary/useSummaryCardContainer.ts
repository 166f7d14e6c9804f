import { useEffect } from 'react'
import { useHasRunEnded } from '../../store/player/runEnd.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useRunSummaryAvailability } from '../../store/summary.ts'
import { mainView, useView } from '../../store/view.ts'
import { useSummaryContainerStore } from '../../ui/stage/SummaryCardContainer.tsx'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'

/**
 * Returns where to render the summary card: an element that the figure reserves for it, or else the sidebar. Returns
 * undefined before the end of the run.
 */
export function useSummaryCardContainer(opened: LoadedRun | undefined): HTMLElement | 'sidebar' | undefined {
  const slot = useSummaryContainerStore(({ element }) => element)
  const revealsFuture = useView((view) => view.revealsFuture)
  const isExporting = useImageCaptureStatus((status) => status.isCapturing)
  const isDue = useHasRunEnded(opened) && opened?.scenario.goal === undefined && revealsFuture && !isExporting
  const isForSidebar = isDue && slot === null
  useEffect(() => {
    if (!isForSidebar) return
    useRunSummaryAvailability.setState({ isAvailable: true })
    return () => {
      useRunSummaryAvailability.setState({ isAvailable: false })
      if (mainView.getState().pane === 'Summary') mainView.getState().showPane(undefined)
    }
  }, [isForSidebar])
  return isDue ? (slot ?? 'sidebar') : undefined
}
