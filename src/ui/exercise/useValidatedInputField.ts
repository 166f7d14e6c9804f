import { useEffect, useState } from 'react'
import type { ParsedInput } from '../../engine/text/parsedInput.ts'

/** How a field converts between a valid value and the draft that the user edits. */
export interface ValidatedInputFieldOptions<Value, Draft> {
  value: Value
  format(value: Value): Draft
  parse(draft: Draft): ParsedInput<Value>
  /** Called only with valid values, so the page keeps showing its last answer while the user's input is invalid. */
  onChange(value: Value): void
  /** An error about a value that parses but does not fit the other fields. */
  conflict?: string
}

/**
 * Keeps the user's input exactly as it was typed, and reports its value whenever it is valid. The draft is discarded
 * when something else changes the value, such as the browser's Back button.
 */
export function useValidatedInputField<Value, Draft>(conversion: ValidatedInputFieldOptions<Value, Draft>) {
  const { value, format, parse, onChange, conflict } = conversion
  const current = JSON.stringify(format(value))
  // `taken` is the page's value right after the user's edit. If the value later differs from it, something else has
  // changed the value. It is filled in on the next render, because the page may sort or round what the user typed.
  const [edit, setEdit] = useState<{ draft: Draft; isValid: boolean; taken: string | undefined }>()
  if (edit !== undefined && edit.taken !== current)
    setEdit(edit.taken === undefined ? { ...edit, taken: current } : undefined)
  const draft = edit?.draft ?? format(value)
  const parsed = parse(draft)

  function setDraft(next: Draft): void {
    const result = parse(next)
    if (!result.ok) return setEdit({ draft: next, isValid: false, taken: current })
    setEdit({ draft: next, isValid: true, taken: undefined })
    onChange(result.value)
  }

  // A change to another field, such as more ID bits, can make an invalid draft valid.
  useEffect(() => {
    // oxlint-disable-next-line react/set-state-in-effect -- `setDraft` notifies the page, so a render cannot call it
    if (edit?.isValid === false && parsed.ok) setDraft(edit.draft)
  })
  return { draft, setDraft, error: parsed.ok ? conflict : parsed.error }
}
