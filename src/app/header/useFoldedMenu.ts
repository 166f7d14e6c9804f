import { type RefObject, useState } from 'react'

/** The state of a header menu that the main menu can open too, because a phone has no space for the menu's button. */
export interface FoldedMenu {
  readonly open: boolean
  readonly onOpenChange: (isOpen: boolean) => void
  readonly onCloseAutoFocus: () => void
}

export function useFoldedMenu(mainMenuButton: RefObject<HTMLButtonElement | null>, isFolded: boolean): FoldedMenu {
  const [open, onOpenChange] = useState(false)
  const onCloseAutoFocus = () => {
    // The menu's own button is hidden, so it cannot take the focus back.
    if (isFolded && document.activeElement === document.body) mainMenuButton.current?.focus()
  }
  return { open, onOpenChange, onCloseAutoFocus }
}
