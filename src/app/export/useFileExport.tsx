import { useEffect, useRef, useState } from 'react'
import { Button } from '../../ui/controls/Button.tsx'
import { downloadFile } from '../../ui/dom/download.ts'
import { formatFileName } from '../routing/scenarioFiles.ts'
import styles from './ExportDialog.module.css'
import { createProgressReporter, type ProgressReporter } from './progressReporter.ts'

export interface ExportFileType {
  readonly extension: string
  readonly type: string
}

export const PPTX_FILE_TYPE: ExportFileType = {
  extension: 'pptx',
  type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
}

/** Exports one file at a time. Closing the dialog cancels the export. */
export function useFileExport() {
  const [fraction, setFraction] = useState<number>()
  const [statusText, setStatusText] = useState('')
  const controllerRef = useRef<AbortController>(undefined)
  const cancel = () => controllerRef.current?.abort()
  useEffect(() => () => controllerRef.current?.abort(), [])
  const make = async (
    { extension, type }: ExportFileType,
    title: string,
    createParts: (progress: ProgressReporter) => Promise<readonly BlobPart[]>,
  ) => {
    const controller = new AbortController()
    const { signal } = controller
    controllerRef.current = controller
    setFraction(0)
    setStatusText('')
    try {
      const parts = await createParts(createProgressReporter(signal, setFraction))
      signal.throwIfAborted()
      const name = formatFileName(title, extension)
      downloadFile(name, type, ...parts)
      setStatusText(`Exported ${name}.`)
    } catch (error) {
      if (!signal.aborted) setStatusText(`Export failed: ${(error as Error).message}`)
    } finally {
      setFraction(undefined)
    }
  }
  return { fraction, statusText, make, cancel }
}

/** Shows the progress of an export, or its result once it has ended. */
export function ExportStatus({ fraction, statusText, cancel }: Omit<ReturnType<typeof useFileExport>, 'make'>) {
  return (
    <p className={styles.progress} role="status">
      {fraction === undefined ? (
        statusText
      ) : (
        <>
          <progress value={fraction} aria-label="Export progress" />
          <Button onClick={cancel}>Cancel</Button>
        </>
      )}
    </p>
  )
}
