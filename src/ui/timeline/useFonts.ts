import { useEffect, useState } from 'react'

/** Whether the page's fonts have loaded. Until then, text is measured in a fallback font. */
export function useFonts(): boolean {
  const [ready, setReady] = useState(false)
  useEffect(() => {
    let gone = false
    // `document.fonts` is undefined in environments without layout, such as tests.
    void document.fonts?.ready.then(() => {
      if (!gone) setReady(true)
    })
    return () => {
      gone = true
    }
  }, [])
  return ready
}
