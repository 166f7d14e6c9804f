import { useEffect } from 'react'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import styles from './BlankScreen.module.css'
import { setScreenBlank, useBlankScreen } from './presenterMode.ts'

/** These keys do not end the blank screen, because the lecturer uses them to switch to the speaker view. */
const MODIFIER_KEYS = ['Alt', 'Control', 'Meta', 'Shift']

function showScreenAgain(event: KeyboardEvent): void {
  if (MODIFIER_KEYS.includes(event.key)) return
  // The key must not also run its shortcut. The browser's own shortcuts, such as reload, still work.
  event.stopImmediatePropagation()
  if (!event.ctrlKey && !event.metaKey) event.preventDefault()
  if (!event.repeat) setScreenBlank(false)
}

/** Covers the projected screen with black until the next key press or tap. */
export function BlankScreen() {
  const isBlank = useBlankScreen((screen) => screen.isBlank)
  useEffect(() => (isBlank ? listenToWindow({ keydown: showScreenAgain }, { capture: true }) : undefined), [isBlank])
  return (
    <>
      {isBlank && (
        <button
          type="button"
          className={styles.cover}
          aria-label="Show the screen again"
          onClick={() => setScreenBlank(false)}
        />
      )}
      <span className="visually-hidden" aria-live="polite">
        {isBlank && 'The screen is blank. Press any key to show it again.'}
      </span>
    </>
  )
}
