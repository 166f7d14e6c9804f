import { useState } from 'react'

/** Returns the previous value as long as it equals `value`, so that dependent memos and effects do not run again. */
export function useStableValue<T>(value: T, isSame: (a: T, b: T) => boolean): T {
  const [previous, setPrevious] = useState(value)
  if (previous === value || isSame(previous, value)) return previous
  setPrevious(value)
  return value
}
