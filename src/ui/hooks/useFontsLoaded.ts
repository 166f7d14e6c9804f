import { useEffect, useState } from 'react'

/** Whether the page's fonts have loaded. Until then, text is measured in a fallback font. */
export function useFontsLoaded(): boolean {
  const [ready, setReady] = useState(false)
  useEffect(() => {
    // `document.fonts` is undefined in environments without layout, such as tests.
    void document.fonts?.ready.then(() => setReady(true))
  }, [])
  return ready
}
