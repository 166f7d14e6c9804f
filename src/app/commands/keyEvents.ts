import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { usePreferences } from '../../store/preferences.ts'
import { mainView } from '../../store/view.ts'
import { isDialogOpen } from '../../ui/dialog/isDialogOpen.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { type AppCommand, isRunActive } from './appCommand.ts'
import { commandsWithShortcuts } from './keyCommands.ts'

/**
 * True after a pointer press, and false after Tab. After a pointer press, Space and the keys of a presentation remote
 * control the run even though the clicked control still has the focus. After Tab, they control the focused element.
 */
let wasPointerUsedLast = false

/** Tracks whether the user navigates by pointer or by keyboard. Returns a cleanup function. */
export function trackPointerOrKeyboardUse(): () => void {
  const stopListening = listenToWindow(
    {
      pointerdown() {
        wasPointerUsedLast = true
      },
      keydown({ key }) {
        if (key === 'Tab') wasPointerUsedLast = false
      },
    },
    { capture: true },
  )
  return () => {
    stopListening()
    wasPointerUsedLast = false
  }
}

/** Returns the display label of a shortcut, such as "Ctrl K". */
export function formatKeyName(key: string): string {
  if (key.startsWith('Mod+')) return `${isMac() ? '⌘' : 'Ctrl'} ${formatKeyName(key.slice(4))}`
  if (key.startsWith('Shift+')) return `Shift ${formatKeyName(key.slice(6))}`
  return KEY_LABELS[key] ?? (key.length === 1 ? key.toUpperCase() : key)
}

const KEY_LABELS: PhraseTable = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ' ': 'Space',
  PageDown: 'Page Down',
  PageUp: 'Page Up',
  Escape: 'Esc',
}

function isMac(): boolean {
  return /Mac|iPhone|iPad/.test(navigator.platform)
}

/** Returns the command for a key press, or undefined if a text field, dialog or other control should handle the key. */
export function findCommandForKeyEvent(event: KeyboardEvent): AppCommand | undefined {
  if (event.defaultPrevented || event.isComposing) return undefined
  if ((event.ctrlKey || event.metaKey) && !event.altKey) {
    const key = `Mod+${event.shiftKey ? 'Shift+' : ''}${event.key.toLowerCase()}`
    // A text field has its own undo and redo.
    const isTextUndo = isTyping(event.target) && /[zy]$/.test(key)
    return isDialogOpen() || isTextUndo ? undefined : findCommandForKey(key, event)
  }
  if (isTyping(event.target) || isDialogOpen()) return undefined
  if (isShiftedArrow(event))
    return isHandledByControl(event) ? undefined : findCommandForKey(`Shift+${event.key}`, event)
  if (hasModifier(event) || isHandledByControl(event)) return undefined
  const key = mapSliderKey(event) ?? (event.key.length === 1 ? event.key.toLowerCase() : event.key)
  if (isCharacter(key) && !usePreferences.getState().letterKeys) return undefined
  return findCommandForKey(key, event)
}

/** Returns the shortcuts of a command. Many remotes send a period to blank the screen, so the user can reassign it. */
export function listKeysOfCommand({ id, keys }: AppCommand): readonly string[] {
  if (!usePreferences.getState().periodBlanksScreen) return keys
  return id === 'blank' ? [...keys, '.'] : keys.filter((key) => key !== '.')
}

function findCommandForKey(key: string, event: KeyboardEvent): AppCommand | undefined {
  const bound = commandsWithShortcuts.filter((command) => listKeysOfCommand(command).includes(key))
  const command = bound.find(({ enabled }) => enabled()) ?? bound[0]
  if (!event.repeat) return command
  const { repeats } = command ?? {}
  return (typeof repeats === 'function' ? repeats() : repeats) ? command : undefined
}

/**
 * Returns whether the key types one character other than Space. Users can turn off the shortcuts on these keys, because
 * voice control software triggers them by mistake.
 */
function isCharacter(key: string): boolean {
  return key.length === 1 && key !== ' '
}

function hasModifier(event: KeyboardEvent): boolean {
  // On many keyboards `[` and `/` are typed with AltGr, which some systems report as Ctrl and Alt.
  if (event.getModifierState('AltGraph') && isCharacter(event.key)) return false
  // With a character key, Shift is only part of typing the character, as in "?". With any other key, Shift counts as a
  // modifier.
  return event.ctrlKey || event.altKey || event.metaKey || (event.shiftKey && !isCharacter(event.key))
}

/**
 * Returns whether an arrow key was pressed with Shift and no other modifier. These combinations have their own
 * commands.
 */
function isShiftedArrow({ key, shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  return shiftKey && !ctrlKey && !altKey && !metaKey && key.startsWith('Arrow')
}

const TEXT_INPUT_SELECTOR =
  'input:not([type=range], [type=checkbox], [type=radio], [type=button], [type=submit], [type=reset]), ' +
  'textarea, select, [contenteditable]:not([contenteditable=false]), ' +
  '[role=textbox], [role=searchbox], [role=combobox], [role=spinbutton]'

export function isTyping(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(TEXT_INPUT_SELECTOR) !== null
}

const SPACE_ACTIVATED_SELECTOR =
  'button, summary, input, [role=button], [role=checkbox], [role=radio], [role=switch], [role=tab], [role=option], [role=menuitem]'

/** The controls whose value the keys change. The timeline's slider is not one of them. */
const VALUE_CONTROL_SELECTOR = 'input[type=range][data-own-keys], [role=slider], [role=grid], [role=grid] *'

/** Returns whether the focused control handles this key itself. */
function isHandledByControl({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false
  if (key === ' ')
    return !wasPointerUsedLast && target.closest(SPACE_ACTIVATED_SELECTOR) !== null && !isTimeline(target)
  if (target.matches(VALUE_CONTROL_SELECTOR)) return SLIDER_KEYS.includes(key) && !isFromRemote(key)
  return key.startsWith('Arrow') && target.matches('input[type=radio]')
}

/**
 * A lecturer who has clicked a control goes on with a presentation remote, which cannot move the focus. Remotes send
 * Page Up and Page Down, or else the left and right arrows.
 */
function isFromRemote(key: string): boolean {
  const isRemoteKey = mainView.getState().presenting
    ? /^(Page|ArrowLeft|ArrowRight)/.test(key)
    : key.startsWith('Page') && isRunActive()
  return wasPointerUsedLast && isRemoteKey
}

export const isRemoteKeyOnControl = ({ key, target }: KeyboardEvent): boolean =>
  target instanceof Element && target.matches(VALUE_CONTROL_SELECTOR) && isFromRemote(key) && !isDialogOpen()

const isTimeline = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches('input[type=range]:not([data-own-keys])')

const SLIDER_KEYS = ['ArrowRight', 'ArrowLeft', 'ArrowUp', 'ArrowDown', 'Home', 'End', 'PageUp', 'PageDown']

/** Returns whether the browser's default action would move the focused slider, although the key belongs to the run. */
export function wouldMoveSlider(event: KeyboardEvent): boolean {
  const isSlider = event.target instanceof Element && event.target.matches('input[type=range]')
  return isSlider && SLIDER_KEYS.includes(event.key) && !hasModifier(event) && !isHandledByControl(event)
}

/** On the timeline, Up acts as Right and Down acts as Left. */
function mapSliderKey({ key, target }: KeyboardEvent): string | undefined {
  if (!isTimeline(target)) return undefined
  return key === 'ArrowUp' ? 'ArrowRight' : key === 'ArrowDown' ? 'ArrowLeft' : undefined
}
