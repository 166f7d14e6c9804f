import type { ReactNode } from 'react'
import { useEffect, useRef, useState } from 'react'
import { Button } from '../controls/Button.tsx'
import styles from './EditorDialog.module.css'
import type { useCodeDraft } from './useCodeDraft.ts'

/** Checks an editor's draft in the background. Starting a new check or closing the editor cancels the running check. */
export function useBackgroundCheckOfCodeDraft() {
  const [isChecking, setChecking] = useState(false)
  const latest = useRef<AbortController>(undefined)
  useEffect(() => () => latest.current?.abort(), [])
  return {
    isChecking,
    cancel(): void {
      latest.current?.abort()
      setChecking(false)
    },
    /** Runs `check`, and passes its result to `onResult` unless the check was canceled. */
    start<Result>(check: (controller: AbortController) => Promise<Result>, onResult: (result: Result) => void): void {
      latest.current?.abort()
      const controller = new AbortController()
      latest.current = controller
      setChecking(true)
      void check(controller).then((result) => {
        if (latest.current === controller) setChecking(false)
        if (!controller.signal.aborted) onResult(result)
      })
    },
  }
}

interface EditorStatusLineProps {
  check: ReturnType<typeof useBackgroundCheckOfCodeDraft>
  drafts: Pick<ReturnType<typeof useCodeDraft>, 'removal' | 'storageWarning'>
  /** The text to show during a check. */
  children: ReactNode
}

/**
 * The status line of a code editor. It shows one of three things: a running check of the code with a Cancel button,
 * what the user's last change removed with an Undo button, or a warning that the draft could not be saved.
 */
export function EditorStatusLine({ check, drafts: { removal, storageWarning }, children }: EditorStatusLineProps) {
  return (
    <p className={styles.status} role="status">
      {check.isChecking ? (
        <>
          {children} <Button onClick={check.cancel}>Cancel</Button>
        </>
      ) : removal ? (
        <>
          {removal.message} <Button onClick={removal.undo}>Undo</Button>
        </>
      ) : (
        storageWarning
      )}
    </p>
  )
}
