import { useLayoutEffect, useRef } from 'react'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import type { TourPart } from './tourParts.ts'

/** The layout that shows the panes as tabs. tour.css has the same query. */
const TABBED_LAYOUT = '(max-width: 899px) and (min-height: 600px)'
const EDGES = ['top', 'right', 'bottom', 'left'] as const

/**
 * A note beside one part of the page. It measures its anchor and passes the edges to tour.css, because many browsers in
 * use do not support CSS anchor positioning.
 */
export function TourNote({ part }: { part: TourPart }) {
  const note = useRef<HTMLParagraphElement>(null)
  const isTabbed = useMediaQuery(TABBED_LAYOUT)
  const selector = (isTabbed && part.tabAnchor) || part.anchor
  useLayoutEffect(() => {
    const measure = () => {
      const rect = [...document.querySelectorAll(selector)]
        .map((anchor) => anchor.getBoundingClientRect())
        .findLast(({ width }) => width > 0)
      for (const edge of EDGES) note.current?.style.setProperty(`--anchor-${edge}`, `${rect?.[edge] ?? 0}px`)
    }
    measure()
    // An anchor also moves when the window or a pane above it changes size.
    const observer = new ResizeObserver(measure)
    for (const element of document.querySelectorAll(`body, [data-pane], ${selector}`)) observer.observe(element)
    return () => observer.disconnect()
  }, [selector])
  return (
    <p ref={note} data-beside={part.name}>
      {part.words}
    </p>
  )
}
