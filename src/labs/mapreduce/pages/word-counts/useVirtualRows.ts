import type { RefObject, UIEvent } from 'react'
import { useEffect, useState } from 'react'
import { clamp } from '../../../../scene/graphics/geometry.ts'

/** Must match the row height in the style sheets of the lists. */
export const LIST_ROW_HEIGHT_PX = 31

/**
 * Tracks which rows of a long list are in view, so that only these need to be rendered. The list scrolls back to the
 * top when `items` changes, for example after a new search.
 */
export function useVirtualRows(boxRef: RefObject<HTMLElement | null>, items: readonly unknown[], height: number) {
  const [top, setTop] = useState(0)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run again when the list changes
  useEffect(() => {
    if (boxRef.current !== null) boxRef.current.scrollTop = 0
  }, [boxRef, items])
  const first = clamp(Math.floor(top / LIST_ROW_HEIGHT_PX), 0, items.length - 1)
  return {
    top,
    first,
    end: Math.min(items.length, Math.ceil((top + height) / LIST_ROW_HEIGHT_PX)),
    onScroll: ({ currentTarget }: UIEvent) => setTop(currentTarget.scrollTop),
    /** Returns the attributes for the `li` of the `i`th visible row. */
    rowAttributes: (i: number) => ({
      style: { top: (first + i) * LIST_ROW_HEIGHT_PX },
      'aria-posinset': first + i + 1,
      'aria-setsize': items.length,
    }),
  }
}
