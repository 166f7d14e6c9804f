import { useEffect } from 'react'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { findCommandForKeyEvent, trackPointerOrKeyboardUse, wouldMoveSlider } from './keyEvents.ts'

/** Installs the global keyboard shortcuts. Render it once per page. */
export function KeyboardShortcuts() {
  useEffect(trackPointerOrKeyboardUse, [])
  useEffect(() => listenToWindow({ keydown: handleKeyDown }), [])
  return null
}

function handleKeyDown(event: KeyboardEvent): void {
  const command = findCommandForKeyEvent(event)
  if (command?.enabled()) {
    event.preventDefault()
    // Some browsers click the focused button when Space is released.
    if (event.key === ' ' && event.target instanceof HTMLElement) event.target.blur()
    command.run()
  } else if (isPaletteKey(event)) {
    // Otherwise the browser's own search would open on top of the palette.
    event.preventDefault()
    if (useDialogs.getState().open === 'palette') useDialogs.getState().close()
  } else if (wouldMoveSlider(event)) {
    // The scrubber must not move on its own, even at either end of the run or for a key that has no command.
    event.preventDefault()
  }
}

function isPaletteKey({ key, ctrlKey, metaKey, altKey, shiftKey, repeat }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && !altKey && !shiftKey && !repeat && key.toLowerCase() === 'k'
}
