import { useEffect, useState } from 'react'

/** Returns the result of `load`, which must be memoized. Returns undefined while it is pending, or if it fails. */
export function useAsyncValue<Value>(load: () => Promise<Value>): Value | undefined {
  const [loaded, setLoaded] = useState<{ load: unknown; value: Value }>()
  useEffect(() => {
    let isCurrent = true
    // A table has many of these values. With one task for each, the page can respond in between.
    const timer = setTimeout(() => {
      load().then(
        (value) => isCurrent && setLoaded({ load, value }),
        () => undefined,
      )
    })
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [load])
  return loaded?.load === load ? loaded.value : undefined
}
