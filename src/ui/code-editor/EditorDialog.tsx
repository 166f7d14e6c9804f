import type { DragEvent, ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { ModalDialog } from '../dialog/ModalDialog.tsx'
import styles from './EditorDialog.module.css'

interface EditorDialogProps {
  readonly title: string
  onDropFiles(files: readonly File[]): void
  onClose(): void
  readonly children: ReactNode
}

/** Keeps a drag event from reaching the page. The page would open a dropped file as a scenario. */
function keepDragInDialog(event: DragEvent): void {
  event.stopPropagation()
  if (event.dataTransfer.types.includes('Files')) event.preventDefault()
}

/** A large dialog in which the user edits code and its input files. */
export function EditorDialog({ title, onDropFiles, onClose, children }: EditorDialogProps) {
  // Render into the body, so that the figure's styles and native pointer listeners do not apply to the dialog.
  return createPortal(
    // biome-ignore lint/a11y/noStaticElementInteractions: "Open files…" does the same as a drop
    <div
      onDragEnter={keepDragInDialog}
      onDragOver={keepDragInDialog}
      onDragLeave={keepDragInDialog}
      onDropCapture={(event) => {
        // A code editor would insert the raw content of these files.
        const files = [...event.dataTransfer.files]
        if (!files.some(({ name }) => /\.(ipynb|gz)$/i.test(name))) return
        keepDragInDialog(event)
        onDropFiles(files)
      }}
      onDrop={(event) => {
        // `defaultPrevented` means that the file was dropped on a code editor, which has already inserted its text.
        if (!event.defaultPrevented) onDropFiles([...event.dataTransfer.files])
        keepDragInDialog(event)
      }}
    >
      <ModalDialog title={title} className={styles.dialog} onClose={onClose}>
        {children}
      </ModalDialog>
    </div>,
    document.body,
  )
}
