import { useEffect, useRef, useState } from 'react'

/** Browsers reject more than about 100 URL updates in 30 seconds. */
const WRITE_EVERY_ms = 350

/**
 * State that is stored in the URL. It is parsed on mount and after each navigation. Changes are written back to the URL
 * at a throttled rate.
 */
export function useAddressState<T>(
  rest: string,
  keep: (rest: string) => void,
  read: (rest: string) => T,
  format: (state: T) => string,
): [T, (change: (state: T) => T) => void] {
  const [state, setState] = useState(() => read(rest))
  const known = useRef(rest)
  const writtenAt = useRef(Number.NEGATIVE_INFINITY)
  const keepNow = useRef(keep)
  useEffect(() => {
    keepNow.current = keep
  })
  useEffect(() => {
    if (rest === known.current) return
    known.current = rest
    setState(read(rest))
  }, [rest, read])
  useEffect(() => {
    const text = format(state)
    // The default state does not need to be written to the URL.
    if (text === known.current || (known.current === '' && text === format(read('')))) return
    const write = () => {
      known.current = text
      writtenAt.current = performance.now()
      keepNow.current(text)
    }
    const wait_ms = writtenAt.current + WRITE_EVERY_ms - performance.now()
    if (wait_ms <= 0) return write()
    const timer = setTimeout(write, wait_ms)
    window.addEventListener('pagehide', write)
    return () => {
      clearTimeout(timer)
      window.removeEventListener('pagehide', write)
    }
  }, [state, format, read])
  return [state, setState]
}
