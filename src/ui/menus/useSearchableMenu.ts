import { useEffect, useRef, useState } from 'react'
import { registerSearchableCommands, useIsSearchOpen } from '../../store/searchableCommands.ts'

/** Returns the enabled buttons in an element, by their labels. A description after a bold label does not count. */
export function findButtonsByLabel(element: Element | null, selector = 'button'): Map<string, HTMLElement> {
  const buttons = [...(element?.querySelectorAll<HTMLElement>(selector) ?? [])]
  const enabled = buttons.filter((button) => !button.matches(':disabled, [aria-disabled="true"], [data-more]'))
  return new Map(
    enabled.map((button) => [button.ariaLabel ?? (button.querySelector('b') ?? button).textContent, button]),
  )
}

/**
 * Lets the search find the buttons of a closed menu. A lab's entries are arbitrary components, so the menu renders a
 * hidden copy of them while the search is open. Choosing an entry opens the menu and clicks that entry.
 */
export function useSearchableMenu(isOpen: boolean, setOpen: (isOpen: boolean) => void) {
  const isListing = useIsSearchOpen()
  const listRef = useRef<HTMLDivElement>(null)
  const [requested, setRequested] = useState<string>()
  if (!isOpen && requested !== undefined) setRequested(undefined)
  useEffect(() => {
    const request = (title: string) => () => {
      setRequested(title)
      setOpen(true)
    }
    return registerSearchableCommands(() =>
      [...findButtonsByLabel(listRef.current).keys()].map((title) => ({
        title,
        group: 'actions',
        run: request(title),
      })),
    )
  }, [setOpen])
  const clickRequestedEntry = (event: Event) => {
    const button = requested && findButtonsByLabel(event.target as Element).get(requested)
    // The menu has its position after the next frame, and a form opens beside it.
    if (button) requestAnimationFrame(() => button.click())
  }
  return { isListing, listRef, hasRequest: requested !== undefined, clickRequestedEntry }
}
