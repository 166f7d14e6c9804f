import { create } from 'zustand'
import { useView } from './view.ts'

/** Whether the run has ended with a summary for the sidebar. Presenter mode shows it on request. */
export const useRunSummaryAvailability = create<{ readonly isAvailable: boolean }>()(() => ({ isAvailable: false }))

export function canShowSummary(): boolean {
  const { presenting, pane } = useView.getState()
  return useRunSummaryAvailability.getState().isAvailable && presenting && pane !== 'Summary'
}

export const showSummary = (): void => useView.getState().showPane('Summary')
