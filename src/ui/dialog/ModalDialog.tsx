import { X } from 'lucide-react'
import { type MouseEvent, type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { holdClock } from '../../store/clock/clockState.ts'
import { Button } from '../controls/Button.tsx'
import styles from './ModalDialog.module.css'

/**
 * A modal dialog. It uses the native dialog element, which makes the page behind it inert. Mount it to open it. Esc or
 * a click on the backdrop closes it, and the focus returns to the previously focused element.
 */
export function ModalDialog({
  title,
  titleIsHidden = false,
  className = '',
  onClose,
  children,
}: {
  title: string
  /** If true, only screen readers get the title, and there is no close button. */
  titleIsHidden?: boolean
  className?: string
  onClose(): void
  children: ReactNode
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  const pressedOnBackdrop = useRef(false)
  const titleId = useId()

  useLayoutEffect(holdClock, [])
  useLayoutEffect(() => {
    const element = dialog.current
    const previouslyFocused = document.activeElement
    element?.showModal()
    return () => {
      element?.close()
      // Restore the focus manually. The browser does this only if the dialog is closed before it is removed from the
      // DOM.
      if (previouslyFocused instanceof HTMLElement && previouslyFocused.isConnected) previouslyFocused.focus()
    }
  }, [])

  const isOnBackdrop = (event: MouseEvent) => event.target === dialog.current

  return (
    // The keyboard equivalent of a backdrop click is Esc, which the browser reports as a `cancel` event.
    // biome-ignore lint/a11y/useKeyWithClickEvents: see above
    <dialog
      ref={dialog}
      className={`${styles.dialog} ${className}`}
      aria-labelledby={titleId}
      onCancel={(event) => {
        event.preventDefault()
        onClose()
      }}
      onMouseDown={(event) => {
        pressedOnBackdrop.current = isOnBackdrop(event)
      }}
      onClick={(event) => {
        // A text selection that ends on the backdrop must not count as a backdrop click.
        if (pressedOnBackdrop.current && isOnBackdrop(event)) onClose()
      }}
    >
      <div className={styles.content}>
        {titleIsHidden ? (
          <h2 id={titleId} className="visually-hidden">
            {title}
          </h2>
        ) : (
          <div className={styles.header}>
            <h2 id={titleId}>{title}</h2>
            <Button weight="quiet" className={styles.close} aria-label="Close" title="Close (Esc)" onClick={onClose}>
              <X size={18} />
            </Button>
          </div>
        )}
        {children}
      </div>
    </dialog>
  )
}
