import { useState } from 'react'

/** Returns the previous value as long as it equals `value`, so that dependent memos and effects do not run again. */
export function useKept<T>(value: T, isSame: (a: T, b: T) => boolean): T {
  const [kept, keep] = useState(value)
  if (kept === value || isSame(kept, value)) return kept
  keep(value)
  return value
}
