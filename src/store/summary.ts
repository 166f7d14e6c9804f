import { create } from 'zustand'
import { mainView } from './view.ts'

/**
 * Whether the run has ended and a summary is available. The sidebar shows the summary; in presenter mode, the user must
 * ask for it.
 */
export const useRunSummaryAvailability = create<{ readonly isAvailable: boolean }>()(() => ({ isAvailable: false }))

export function canShowSummary(): boolean {
  const { presenting, pane } = mainView.getState()
  return useRunSummaryAvailability.getState().isAvailable && presenting && pane !== 'Summary'
}

export const showSummary = (): void => mainView.getState().showPane('Summary')
