import { create } from 'zustand'
import { mainView } from './view.ts'

/**
 * Whether the run has ended and a summary is available. Normally the sidebar then shows the summary. In presenter mode,
 * it appears only when the user asks for it.
 */
export const useRunSummaryAvailability = create<{ readonly isAvailable: boolean }>()(() => ({ isAvailable: false }))

export function canShowSummary(): boolean {
  const { presenting, pane } = mainView.getState()
  return useRunSummaryAvailability.getState().isAvailable && presenting && pane !== 'Summary'
}

export const showSummary = (): void => mainView.getState().showPane('Summary')
