import { create } from 'zustand'
import type { PaneId } from './paneId.ts'
import { mainSession } from './session/session.ts'

/** A feature's panel, such as "Why?", which replaces the lab's pane beside the figure. At most one panel is open. */
export const useCurrentPanel = create<{ readonly id: PaneId | undefined }>()(() => ({ id: undefined }))

let unsubscribe: (() => void) | undefined

export const isPanelOpen = (id: PaneId): boolean => useCurrentPanel.getState().id === id

export function closePanel(): void {
  unsubscribe?.()
  useCurrentPanel.setState({ id: undefined })
}

/**
 * Opens a panel in place of any other. A panel belongs to one run, so it closes when another run or branch opens.
 *
 * @param onStepChange called when the user moves to another step. By default, the panel closes.
 */
export function openPanel(id: PaneId, onStepChange: (cursor: number) => void = closePanel): void {
  unsubscribe?.()
  unsubscribe = mainSession.subscribe(({ opened }, { opened: before }) => {
    if (opened === undefined || opened.recording !== before?.recording) closePanel()
    else if (opened.cursor !== before.cursor) onStepChange(opened.cursor)
  })
  useCurrentPanel.setState({ id })
}
