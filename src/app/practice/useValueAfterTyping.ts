import { useEffect, useState } from 'react'

const TYPING_PAUSE_ms = 250

/** Follows a value once the user pauses, because solving a problem runs the simulator. */
export function useValueAfterTyping<Value>(value: Value): Value {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), TYPING_PAUSE_ms)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}
