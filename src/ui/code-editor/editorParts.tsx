import { type ReactNode, useEffect, useRef } from 'react'
import { Button } from '../controls/Button.tsx'
import { userManualUrl } from '../manualUrl.ts'
import styles from './EditorDialog.module.css'

/** Opens a page of the manual in a new tab, so that the editor stays open. */
export function UserManualLink({ page, children }: { page: string; children: ReactNode }) {
  return (
    <a href={userManualUrl(page)} target="_blank" rel="noreferrer">
      {children}
    </a>
  )
}

export function CannotRunNotice({ reason }: { reason: string }) {
  return (
    <p className={styles.error} role="alert">
      {reason}
    </p>
  )
}

interface CodeFieldHeadingProps {
  readonly label: string
  /** Undefined if the field cannot be removed. */
  readonly onRemove?: () => void
  readonly children: ReactNode
}

/** The row above one of several code fields. */
export function CodeFieldHeading({ label, onRemove, children }: CodeFieldHeadingProps) {
  return (
    <div className={styles.row}>
      {children}
      {onRemove && (
        <Button weight="quiet" aria-label={`Remove ${label}`} onClick={onRemove}>
          Remove
        </Button>
      )}
    </div>
  )
}

/** Returns a ref for the element that shows `error`. Each new error scrolls that element into view. */
export function useScrollToError(error: object | undefined) {
  const message = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (error !== undefined) message.current?.scrollIntoView({ block: 'center' })
  }, [error])
  return message
}
