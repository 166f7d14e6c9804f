import { FileJson } from 'lucide-react'
import { useEffect, useState } from 'react'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import styles from './FileDropZone.module.css'
import { openFirstFile, registerFilePickerElement } from './scenarioFiles.ts'

/**
 * Opens files with scenarios, lectures, slides, protocols, plain text, or histories of reads and writes. The user can drop a
 * file anywhere on the page, or choose it in the file picker (see `openFilePicker`). Render this component once per
 * page.
 */
export function FileDropZone() {
  const isOver = useFileDrop(openFirstFile)
  return (
    <>
      <input
        ref={registerFilePickerElement}
        type="file"
        accept=".json,application/json,.txt,text/plain,.jsonl,.ndjson,.edn,.log,.js,.mjs,.py,.ipynb,.gz,.csv,.tsv,.html,.pdf,.zip"
        multiple
        hidden
        aria-label="Scenario file"
        onChange={(event) => {
          const files = [...(event.target.files ?? [])]
          // Reset the input, so that the user can choose the same file again after editing it.
          event.target.value = ''
          void openFirstFile(files)
        }}
      />
      {isOver && (
        <div className={styles.target}>
          <div className={styles.frame}>
            <FileJson size={32} />
            <p>
              Drop slides (PDF), a scenario or lecture file, a protocol (.js), a Python job, a history to check, or a
              text file for word count
            </p>
          </div>
        </div>
      )}
    </>
  )
}

/** Passes dropped files to the callback. Returns whether files are currently being dragged over the page. */
function useFileDrop(onFiles: (files: readonly File[]) => Promise<void>): boolean {
  const [isOver, setOver] = useState(false)
  useEffect(() => {
    // The number of dragenter events minus the number of dragleave events. When a drag moves between two elements, the
    // browser fires dragenter before dragleave. So this count is 0 only when the drag has left the page.
    let depth = 0
    const ifFiles = (handle: (event: DragEvent) => void) => (event: DragEvent) => hasFiles(event) && handle(event)
    return listenToWindow({
      dragenter: ifFiles((event) => {
        event.preventDefault()
        depth++
        setOver(true)
      }),
      dragover: ifFiles((event) => {
        // Without this, the browser would leave the page and show the file.
        event.preventDefault()
        if (event.dataTransfer) event.dataTransfer.dropEffect = 'copy'
      }),
      dragleave: ifFiles(() => {
        depth = Math.max(0, depth - 1)
        if (depth === 0) setOver(false)
      }),
      drop: ifFiles((event) => {
        event.preventDefault()
        depth = 0
        setOver(false)
        void onFiles([...(event.dataTransfer?.files ?? [])])
      }),
    })
  }, [onFiles])
  return isOver
}

/** Returns false if the user drags text or a link. */
function hasFiles({ dataTransfer }: DragEvent): boolean {
  return dataTransfer !== null && [...dataTransfer.types].includes('Files')
}
