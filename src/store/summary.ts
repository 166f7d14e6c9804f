import { create } from 'zustand'
import { usePlayer } from './player/player.ts'
import { mainView } from './view.ts'

/** Whether the run has ended, and its summary waits for one more press of Next. */
export const useIsSummaryOffered = create<boolean>()(() => false)

export const showSummary = (): void => mainView.getState().showPane('Summary')

export const isSummaryOpen = (): boolean => mainView.getState().pane === 'Summary'

export function closeSummary(): void {
  if (isSummaryOpen()) mainView.setState({ pane: undefined })
}

/** A step back from the open summary returns to the last figure. */
export const closeSummaryOrStepBack = (): void => (isSummaryOpen() ? closeSummary() : usePlayer.getState().back())
