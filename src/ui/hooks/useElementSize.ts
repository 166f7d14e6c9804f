import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'

/** Size of an element in CSS pixels. */
export interface ElementSize {
  readonly width: number
  readonly height: number
}

export type HtmlElementRef = RefObject<HTMLElement | null>

/** Returns the element's size and updates it on resize. Returns undefined before the first layout. */
export function useElementSize(ref: RefObject<Element | null>): ElementSize | undefined {
  const [size, setSize] = useState<ElementSize>()
  useLayoutEffect(() => {
    const element = ref.current
    if (element === null) return
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }))
    }
    measure()
    // Without `flushSync`, React renders after the browser paints, so one frame would show the old figure at the new
    // size.
    const observer = new ResizeObserver(() => flushSync(measure))
    observer.observe(element)
    return () => observer.disconnect()
  }, [ref])
  return size
}

/** Returns a ref for a `div`, and the size of that element. The size is undefined until it has been measured. */
export function useMeasuredSize() {
  const ref = useRef<HTMLDivElement>(null)
  return [ref, useElementSize(ref)] as const
}

/** Like `useMeasuredSize`, but returns only the width, which is 0 until it has been measured. */
export function useMeasuredWidth() {
  const [ref, size] = useMeasuredSize()
  return [ref, size?.width ?? 0] as const
}
