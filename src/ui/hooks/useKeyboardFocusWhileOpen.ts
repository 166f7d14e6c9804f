import { type RefObject, useEffect } from 'react'

/**
 * Focuses a panel while it is open, and then returns the focus to the element that had it.
 *
 * @param opener selects the button that opens the panel. It gets the focus if that element was unmounted.
 */
export function useKeyboardFocusWhileOpen(panel: RefObject<HTMLElement | null>, opener: string): void {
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
