import { create } from 'zustand'
import { useView } from './view.ts'

/**
 * Whether the run has ended and a summary is available. The sidebar shows the summary; in presenter mode, the user must
 * ask for it.
 */
export const useRunSummaryAvailability = create<{ readonly isAvailable: boolean }>()(() => ({ isAvailable: false }))

export function canShowSummary(): boolean {
  const { presenting, pane } = useView.getState()
  return useRunSummaryAvailability.getState().isAvailable && presenting && pane !== 'Summary'
}

export const showSummary = (): void => useView.getState().showPane('Summary')
