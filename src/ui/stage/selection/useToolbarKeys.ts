import { useEffect } from 'react'
import { listenToWindow } from '../../dom/listenToWindow.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'

const DIRECTIONS: Readonly<Record<string, -1 | 1>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }

/**
 * Gives the focus to a toolbar that the keyboard has opened, and back to the figure when the toolbar closes. In between,
 * the arrow keys choose a button. After a click, they keep their usual effects.
 */
export function useToolbarKeys(toolbar: HtmlElementRef, figure: HtmlElementRef, isOpenedByKeyboard: boolean): void {
  useEffect(() => {
    if (!isOpenedByKeyboard) return
    const opener = figure.current
    const listButtons = () => [...(toolbar.current?.querySelectorAll<HTMLElement>('button:enabled') ?? [])]
    listButtons()[0]?.focus({ preventScroll: true })
    const keydown = (event: KeyboardEvent) => {
      const buttons = listButtons()
      const [index, direction] = [buttons.indexOf(event.target as HTMLElement), DIRECTIONS[event.key]]
      if (index < 0 || direction === undefined) return
      event.preventDefault()
      event.stopPropagation()
      buttons.at((index + direction) % buttons.length)?.focus({ preventScroll: true })
    }
    const stopListening = listenToWindow({ keydown }, { capture: true })
    return () => {
      stopListening()
      if (document.activeElement === document.body) opener?.focus({ preventScroll: true })
    }
  }, [toolbar, figure, isOpenedByKeyboard])
}
