import { create } from 'zustand'
import { beatsOf } from './beats.ts'
import type { Opened } from './opened.ts'
import { useView } from './view.ts'

/** Whether the run has ended with a summary for the sidebar. Presenter mode shows it on request. */
export const useSummary = create<{ readonly isAvailable: boolean }>()(() => ({ isAvailable: false }))

/** Whether the run is at a last stop that has no headline of its own. Presenter mode shows the summary there at once. */
export function isSummaryStop(opened: Opened, isInKeySteps: boolean): boolean {
  const { cursor, length, recording } = opened
  const keySteps = isInKeySteps ? beatsOf(opened) : []
  if (cursor !== length) return false
  return keySteps.length > 0
    ? keySteps.every(({ step }) => step !== cursor)
    : recording.stopAfter(cursor - 1) < cursor
}

export function canShowSummary(): boolean {
  const { presenting, pane } = useView.getState()
  return useSummary.getState().isAvailable && presenting && pane !== 'Summary'
}

export const showSummary = (): void => useView.getState().showPane('Summary')
