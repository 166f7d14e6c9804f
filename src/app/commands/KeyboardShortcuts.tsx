import { useEffect } from 'react'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import {
  findCommandForKeyEvent,
  isRemoteKeyOnControl,
  trackPointerOrKeyboardUse,
  wouldMoveSlider,
} from './keyEvents.ts'

/** Installs the global keyboard shortcuts. Render it once per page. */
export function KeyboardShortcuts() {
  useEffect(trackPointerOrKeyboardUse, [])
  useEffect(() => listenToWindow({ keydown: handleKeyDown }), [])
  useEffect(() => listenToWindow({ keydown: takeRemoteKeyFromControl }, { capture: true }), [])
  return null
}

/** A chart or grid handles its own keys before they reach the window. */
function takeRemoteKeyFromControl(event: KeyboardEvent): void {
  if (!isRemoteKeyOnControl(event)) return
  event.stopPropagation()
  handleKeyDown(event)
}

function handleKeyDown(event: KeyboardEvent): void {
  const command = findCommandForKeyEvent(event)
  if (command?.enabled()) {
    event.preventDefault()
    // Remove the focus, because some browsers would also click the focused button when Space is released.
    if (event.key === ' ' && event.target instanceof HTMLElement) event.target.blur()
    command.run()
  } else if (isPaletteKey(event)) {
    // Otherwise the browser's own search would open on top of the palette.
    event.preventDefault()
    if (useDialogs.getState().open === 'palette') useDialogs.getState().close()
  } else if (wouldMoveSlider(event)) {
    // Stop the browser from moving the timeline slider. Only commands may move it, even when the command for this key
    // is disabled or missing.
    event.preventDefault()
  }
}

function isPaletteKey({ key, ctrlKey, metaKey, altKey, shiftKey, repeat }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && !altKey && !shiftKey && !repeat && key.toLowerCase() === 'k'
}
