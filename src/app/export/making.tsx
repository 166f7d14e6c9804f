import { useEffect, useRef, useState } from 'react'
import { Button } from '../../ui/Button.tsx'
import { downloadFile } from '../../ui/download.ts'
import { fileName } from '../files.ts'
import styles from './TakeAlong.module.css'
import { type Work, workUntil } from './work.ts'

export interface FileKind {
  readonly extension: string
  readonly type: string
}

export const SLIDES: FileKind = {
  extension: 'pptx',
  type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
}

/** Exports one file at a time. Closing the dialog cancels the export. */
export function useMaking() {
  const [share, setShare] = useState<number>()
  const [says, setSays] = useState('')
  const control = useRef<AbortController>(undefined)
  const cancel = () => control.current?.abort()
  useEffect(() => () => control.current?.abort(), [])
  const make = async (
    { extension, type }: FileKind,
    title: string,
    partsOf: (work: Work) => Promise<readonly BlobPart[]>,
  ) => {
    const controller = new AbortController()
    const { signal } = controller
    control.current = controller
    setShare(0)
    setSays('')
    try {
      const parts = await partsOf(workUntil(signal, setShare))
      signal.throwIfAborted()
      const name = fileName(title, extension)
      downloadFile(name, type, ...parts)
      setSays(`Exported ${name}.`)
    } catch (error) {
      if (!signal.aborted) setSays(`Export failed: ${(error as Error).message}`)
    } finally {
      setShare(undefined)
    }
  }
  return { share, says, make, cancel }
}

/** Shows the progress of an export, or its result once it has ended. */
export function Progress({ share, says, cancel }: Omit<ReturnType<typeof useMaking>, 'make'>) {
  return (
    <p className={styles.progress} role="status">
      {share === undefined ? (
        says
      ) : (
        <>
          <progress value={share} aria-label="Export progress" />
          <Button onClick={cancel}>Cancel</Button>
        </>
      )}
    </p>
  )
}
