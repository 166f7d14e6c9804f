import { useEffect } from 'react'
import type { HtmlElementRef } from './useElementSize.ts'

/**
 * Gives a panel the keyboard focus when it opens. When it closes, the focus returns to the element that had it before.
 *
 * @param opener A CSS selector for the button that opens the panel. The button gets the focus if the earlier element no
 * longer exists.
 */
export function useFocusPanelUntilClosed(panel: HtmlElementRef, opener: string): void {
  useEffect(() => {
    const before = document.activeElement
    panel.current?.focus({ preventScroll: true })
    return () => {
      const candidates = [before, ...document.querySelectorAll(opener), document.querySelector('main')]
      candidates
        .filter((element) => element instanceof HTMLElement)
        .find((element) => element !== document.body && element.getClientRects().length > 0)
        ?.focus({ preventScroll: true })
    }
  }, [panel, opener])
}
