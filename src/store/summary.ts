import { create } from 'zustand'
import { mainView } from './view.ts'

/** Whether the run has ended, and its summary waits for one more press of Next. */
export const useIsSummaryOffered = create<boolean>()(() => false)

export const showSummary = (): void => mainView.getState().showPane('Summary')

export const isSummaryOpen = (): boolean => mainView.getState().pane === 'Summary'

export function closeSummary(): void {
  if (isSummaryOpen()) mainView.setState({ pane: undefined })
}
