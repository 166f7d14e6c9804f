import { usePreferences } from '../../store/preferences.ts'
import { isDialogOpen } from '../../ui/dialog/isDialogOpen.ts'
import { isTyping } from '../commands/keyEvents.ts'
import { useScreenNumber } from '../presenter/screenNumberStore.ts'

const MAX_DIGITS = 5

/**
 * Collects typed digits, and returns their number when Enter follows. Any other key discards the digits. A key that is
 * part of the number reaches no other listener.
 */
export function readTypedScreenNumber(event: KeyboardEvent, isEnabled: boolean): number | undefined {
  const { key } = event
  const { typed } = useScreenNumber.getState()
  // Some keyboards need Shift for their digits.
  if (key === 'Shift') return undefined
  const isListening =
    isEnabled &&
    usePreferences.getState().letterKeys &&
    !(event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target) || isDialogOpen())
  // No number starts with 0, so that key still resets the zoom.
  const isDigit = isListening && /^[1-9]\d*$/.test(typed + key)
  const endsOrEdits = isListening && typed !== '' && ['Enter', 'Escape', 'Backspace'].includes(key)
  const next = isDigit
    ? (typed + key).slice(0, MAX_DIGITS)
    : endsOrEdits && key === 'Backspace'
      ? typed.slice(0, -1)
      : ''
  if (next !== typed) useScreenNumber.setState({ typed: next })
  if (!isDigit && !endsOrEdits) return undefined
  event.preventDefault()
  event.stopImmediatePropagation()
  return key === 'Enter' ? Number(typed) : undefined
}
