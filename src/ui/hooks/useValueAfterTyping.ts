import { useEffect, useState } from 'react'

const TYPING_PAUSE_ms = 250

/**
 * Follows a value once the user pauses, so that slow work with the value does not delay each key.
 *
 * @param isTyped false for a value that does not come from typing, which is followed at once.
 */
export function useValueAfterTyping<Value>(value: Value, isTyped = true): Value {
  const [settled, setSettled] = useState(value)
  if (!isTyped && settled !== value) setSettled(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), TYPING_PAUSE_ms)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}
