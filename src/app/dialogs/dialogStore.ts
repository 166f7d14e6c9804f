import { create } from 'zustand'
import { pausePlayback } from '../../store/player/player.ts'

/** Identifies a dialog. At most one dialog is open at a time. */
export type DialogName =
  | 'palette'
  | 'help'
  | 'glossary'
  | 'run'
  | 'rename'
  | 'qr'
  | 'embed'
  | 'add-to-lecture'
  | 'take-along'
  | 'export-lecture'
  | 'export-problems'
  | 'own-lesson'

interface DialogState {
  readonly open: DialogName | undefined
  /** The entry at which the glossary opens. */
  readonly glossaryTerm?: string | undefined
  show: (name: DialogName) => void
  close: () => void
}

export const useDialogs = create<DialogState>()((set) => ({
  open: undefined,
  show: (open) => {
    // Pause playback, because the dialog hides the run.
    pausePlayback()
    set({ open, glossaryTerm: undefined })
  },
  close: () => set({ open: undefined }),
}))

/** Returns a callback that opens a dialog, for a command or a menu item. */
export const createDialogOpener = (name: DialogName) => () => useDialogs.getState().show(name)

export function showGlossaryTerm(glossaryTerm: string): void {
  useDialogs.getState().show('glossary')
  useDialogs.setState({ glossaryTerm })
}
