import { useEffect, useState } from 'react'
import { listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { type ChosenFile, listDroppedFiles } from './droppedFiles.ts'

/**
 * Takes the files that are dropped anywhere in the window, before the app's `FileDropZone` sees them. Returns whether
 * files are being dragged over the page.
 */
export function useDroppedFiles(onFiles: (files: readonly ChosenFile[]) => void): boolean {
  // A drag enters the next element before it leaves the last one, so the depth is 0 only outside the page.
  const [depth, setDepth] = useState(0)
  useEffect(() => {
    const intercept = (handle?: (transfer: DataTransfer) => void) => (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      event.stopImmediatePropagation()
      handle?.(event.dataTransfer)
    }
    return listenToWindow(
      {
        dragenter: intercept(() => setDepth((before) => before + 1)),
        dragover: intercept(),
        dragleave: intercept(() => setDepth((before) => Math.max(0, before - 1))),
        drop: intercept((transfer) => {
          setDepth(0)
          void listDroppedFiles(transfer).then(onFiles)
        }),
      },
      { capture: true },
    )
  }, [onFiles])
  return depth > 0
}
