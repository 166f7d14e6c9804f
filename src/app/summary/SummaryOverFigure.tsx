import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { closeSummary } from '../../store/summary.ts'
import { IconButton } from '../../ui/controls/IconButton.tsx'
import styles from './SummaryOverFigure.module.css'

/** Moves the focus to the card, so that a screen reader speaks it, and keeps the keyboard out of the covered figure. */
function takeOverFigure(box: HTMLElement | null): (() => void) | undefined {
  if (box === null) return undefined
  const [main, figure] = [box.closest('main'), box.parentElement?.previousElementSibling]
  figure?.toggleAttribute('inert', true)
  box.focus({ preventScroll: true })
  return () => {
    figure?.toggleAttribute('inert', false)
    if (box.contains(document.activeElement)) main?.focus({ preventScroll: true })
  }
}

/** Lays the summary card over the figure before it, which keeps its place and size. */
export function SummaryOverFigure({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the Close button and the Escape key do the same
    <div className={styles.cover} onClick={({ target, currentTarget }) => target === currentTarget && closeSummary()}>
      <div ref={takeOverFigure} className={styles.box} role="group" aria-label="End of the lesson" tabIndex={-1}>
        {children}
        <IconButton className={styles.close} label="Close the summary" shortcut="Esc" onClick={closeSummary}>
          <X size={16} />
        </IconButton>
      </div>
    </div>
  )
}
