import { useEffect, useState } from 'react'

/** Whether the page's fonts have loaded. Until then, text is measured in a fallback font. */
export function useFontsLoaded(): boolean {
  const [ready, setReady] = useState(false)
  useEffect(() => {
    let isUnmounted = false
    // `document.fonts` is undefined in environments without layout, such as tests.
    void document.fonts?.ready.then(() => {
      if (!isUnmounted) setReady(true)
    })
    return () => {
      isUnmounted = true
    }
  }, [])
  return ready
}
