import type { ClipboardEvent } from 'react'
import { parsePastedInteger } from '../../engine/text/pastedList.ts'

/**
 * The paste handler of an `<input type="number">` for a whole number. Browsers drop the characters that they do not
 * expect, which would turn "1,5" into 15 and "8 14" into 814.
 */
export function handlePasteIntoIntegerField(event: ClipboardEvent<HTMLInputElement>): void {
  const input = event.currentTarget
  const text = event.clipboardData.getData('text')
  if (/^\d*$/.test(text)) return
  event.preventDefault()
  const parsed = parsePastedInteger(text, { min: Number(input.min), max: Number(input.max) })
  if (parsed.ok) {
    input.valueAsNumber = parsed.value
    input.dispatchEvent(new Event('input', { bubbles: true }))
    return
  }
  input.setCustomValidity(parsed.error)
  input.reportValidity()
  // Clear the error as soon as the user continues. The paste was refused, so the field's value is still valid.
  const clear = () => input.setCustomValidity('')
  for (const type of ['keydown', 'input', 'blur']) input.addEventListener(type, clear, { once: true })
}

/** The paste handler of a one-line field for a list. Some browsers would join the lines 8 and 14 into 814. */
export function handlePasteIntoListField(event: ClipboardEvent<HTMLInputElement>): void {
  const pasted = event.clipboardData.getData('text').trim()
  if (!/[\r\n]/.test(pasted)) return
  event.preventDefault()
  const input = event.currentTarget
  const lines = pasted.split(/[\r\n]+/).map((line) => line.trim().replace(/[,;]$/, ''))
  input.setRangeText(lines.join('; '), input.selectionStart ?? 0, input.selectionEnd ?? 0, 'end')
  input.dispatchEvent(new Event('input', { bubbles: true }))
}
