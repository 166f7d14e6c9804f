import { useLayoutEffect } from 'react'
import { create } from 'zustand'
import type { ElementSize, HtmlElementRef } from '../hooks/useElementSize.ts'

/** The space that a page has between the header, the footer and a lecture's panel, in CSS pixels. */
interface PageBox extends ElementSize {
  /** Whether the page must fit without scrolling. */
  readonly isFixed: boolean
  /** Whether an export is capturing the page. */
  readonly isExported: boolean
}

/** The box of the open page. Style sheets query the same box as the containers `page` and `fixed-page`. */
export const usePageBox = create<PageBox>()(() => ({
  width: globalThis.innerWidth,
  height: globalThis.innerHeight,
  isFixed: false,
  isExported: false,
}))

/** Keeps `usePageBox` equal to the size of a page's main element. */
export function usePageBoxMeasurement(main: HtmlElementRef, isFixed: boolean): void {
  useLayoutEffect(() => {
    const element = main.current
    if (element === null) return
    // The size includes the scroll bar, so that a layout that needs a scroll bar does not change its own box.
    const measure = () => usePageBox.setState({ width: element.offsetWidth, height: element.offsetHeight, isFixed })
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [main, isFixed])
}
