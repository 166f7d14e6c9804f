import { useEffect, useRef, useState } from 'react'
import { downloadFile } from '../../ui/dom/download.ts'
import { formatFileName } from '../routing/downloadScenario.ts'
import type { ExportFormat } from './exportFormats.ts'
import { createProgressReporter } from './progressReporter.ts'

export interface FileExportController {
  /** The completed part of the running export, from 0 to 1. Undefined if no export is running. */
  readonly fraction: number | undefined
  readonly statusText: string
  start: (format: ExportFormat) => Promise<void>
  cancel: () => void
}

/** Exports one file at a time, and names it after `title`. Closing the dialog cancels the export. */
export function useFileExport(title: string): FileExportController {
  const [fraction, setFraction] = useState<number>()
  const [statusText, setStatusText] = useState('')
  const controllerRef = useRef<AbortController>(undefined)
  const cancel = () => controllerRef.current?.abort()
  useEffect(() => () => controllerRef.current?.abort(), [])
  const start = async ({ extension, type, nameSuffix, fileName, make }: ExportFormat) => {
    const controller = new AbortController()
    const { signal } = controller
    controllerRef.current = controller
    setFraction(0)
    setStatusText('')
    try {
      const parts = await make(createProgressReporter(signal, setFraction))
      signal.throwIfAborted()
      if (parts === undefined) return
      const name = fileName ?? formatFileName(title, extension).replace('.', nameSuffix ? `-${nameSuffix}.` : '.')
      downloadFile(name, type, ...parts)
      setStatusText(`Exported ${name}.`)
    } catch (error) {
      setStatusText(signal.aborted ? 'Export canceled.' : `Export failed: ${(error as Error).message}`)
    } finally {
      setFraction(undefined)
    }
  }
  return { fraction, statusText, start, cancel }
}
