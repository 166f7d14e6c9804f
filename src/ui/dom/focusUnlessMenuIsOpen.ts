/**
 * Moves the focus to content that was loaded on demand. If the user has opened a menu or a dialog while it loaded, the
 * focus stays there, because losing the focus would close the menu.
 */
export function focusUnlessMenuIsOpen(element: HTMLElement | null | undefined): void {
  if (!document.querySelector(':is([role=menu], [role=dialog])[data-state=open], dialog[open]')) element?.focus()
}
