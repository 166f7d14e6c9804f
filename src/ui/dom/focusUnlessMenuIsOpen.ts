/**
 * Moves the focus to content that was loaded on demand. If the user has opened a menu or a dialog while it loaded, the
 * focus stays there, because losing the focus would close the menu. It also stays in a lecture's navigation bar
 * (`data-keeps-focus`), because the user's next key press is meant for that button.
 */
export function focusUnlessMenuIsOpen(element: HTMLElement | null | undefined): void {
  const isMenuOpen = document.querySelector(':is([role=menu], [role=dialog])[data-state=open], dialog[open]')
  if (!isMenuOpen && !document.activeElement?.closest('[data-keeps-focus]')) element?.focus()
}
