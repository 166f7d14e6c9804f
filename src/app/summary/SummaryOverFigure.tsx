import { X } from 'lucide-react'
import type { MouseEvent, ReactNode } from 'react'
import { closeSummary } from '../../store/summary.ts'
import { IconButton } from '../../ui/controls/IconButton.tsx'
import styles from './SummaryOverFigure.module.css'

/** A screen reader must speak the card, and the Next button that opened it is now disabled. */
const takeFocus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true })

function close({ currentTarget }: MouseEvent): void {
  currentTarget.closest('main')?.focus({ preventScroll: true })
  closeSummary()
}

/** Lays the summary card over the figure, which keeps its place and size. */
export function SummaryOverFigure({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the Close button and the Escape key do the same
    <div
      className={styles.cover}
      onClick={(event) => event.target === event.currentTarget && close(event)}
      data-covers-figure
    >
      <div ref={takeFocus} className={styles.box} tabIndex={-1}>
        {children}
        <IconButton className={styles.close} label="Close the summary" shortcut="Esc" onClick={close}>
          <X size={16} />
        </IconButton>
      </div>
    </div>
  )
}
