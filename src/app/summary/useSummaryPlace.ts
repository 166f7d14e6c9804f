import { useEffect, useLayoutEffect } from 'react'
import type { LabViews } from '../../labs/lab.ts'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { hasRunEnded } from '../../store/player/runEnd.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { closeSummary, useIsSummaryOffered } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import { useSummaryContainerStore } from '../../ui/stage/SummaryCardContainer.tsx'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { useAskedQuestion } from '../outcome/askedQuestion.ts'
import { getRunSummaryTexts } from './summaryContent.ts'

/** An element is space that the figure leaves free. An `offered` summary waits for one more press of Next. */
export type SummaryPlace = HTMLElement | 'sidebar' | 'overFigure' | 'offered'

export type SummaryTiming = 'atEnd' | 'onRequest' | 'never'

const isWrittenLesson = (opened: LoadedRun, { lessons }: LabViews): boolean =>
  lessons !== undefined && getRunSummaryTexts(opened, lessons).summary !== undefined

/**
 * Returns where the summary card goes, or undefined before the end of the run. A lesson's summary never takes space
 * from the figure. The table of an outcome does, because its numbers refer to the figure.
 *
 * @param hasSidebar whether a pane is open, so that the figure already leaves space for the sidebar.
 */
export function useSummaryPlace(views: LabViews, timing: SummaryTiming, hasSidebar: boolean): SummaryPlace | undefined {
  const slot = useSummaryContainerStore(({ element }) => element)
  const isExporting = useImageCaptureStatus((status) => status.isCapturing)
  const isOpen = useView(({ pane }) => pane === 'Summary')
  const isAnswer = useAskedQuestion() !== undefined
  const ending = useAtCursor((opened, { targetStep }) => {
    const isDue = hasRunEnded(opened, targetStep) && opened.scenario.goal === undefined && opened.frame.revealsFuture
    if (!isDue || timing === 'never' || isExporting) return undefined
    return isWrittenLesson(opened, views) && !isAnswer ? 'lesson' : 'outcome'
  })
  const waits =
    ending !== undefined && slot === null && (timing === 'onRequest' || (ending === 'lesson' && !hasSidebar))
  useLayoutEffect(() => {
    useIsSummaryOffered.setState(waits && !isOpen)
    return () => useIsSummaryOffered.setState(false)
  }, [waits, isOpen])
  useEffect(() => (waits ? closeSummary : undefined), [waits])
  if (!waits) return ending && (slot ?? 'sidebar')
  return !isOpen ? 'offered' : ending === 'lesson' ? 'overFigure' : 'sidebar'
}
