import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'

interface ParagraphBox {
  readonly ref: RefObject<HTMLParagraphElement | null>
  /** In em of the normal font size. */
  readonly lineWidth: number | undefined
  /** Whether the text has taken more than two lines at this width, which an estimate can miss. */
  readonly hasOverflowed: boolean
}

/**
 * Follows the size of a paragraph. Only its first appearance forces a layout: after a step, an observer reports the size
 * that the browser has computed anyway.
 *
 * @param text the text of the paragraph, whose element is replaced together with its text.
 * @param hasTwoLines whether a third line counts as an overflow.
 */
export function useParagraphBox(text: string, hasTwoLines: boolean): ParagraphBox {
  const ref = useRef<HTMLParagraphElement>(null)
  const normalFontSize = useRef<number>(undefined)
  const [lineWidth, setLineWidth] = useState<number>()
  const [overflow, setOverflow] = useState<{ readonly text: string; readonly lineWidth: number }>()
  // A fallback font can be wider.
  const isLimited = useFontsLoaded() && hasTwoLines
  useLayoutEffect(() => {
    const paragraph = ref.current
    if (paragraph === null) return
    const measure = () => {
      const { fontSize, lineHeight } = getComputedStyle(paragraph)
      const isNormal = !paragraph.hasAttribute('data-small')
      if (isNormal) normalFontSize.current = Number.parseFloat(fontSize)
      if (!normalFontSize.current || paragraph.clientWidth === 0) return
      const width = paragraph.clientWidth / normalFontSize.current
      setLineWidth(width)
      const isTall = paragraph.clientHeight > 2.5 * Number.parseFloat(lineHeight)
      if (isLimited && isNormal && isTall) setOverflow({ text, lineWidth: width })
    }
    if (normalFontSize.current === undefined) measure()
    const observer = new ResizeObserver(measure)
    observer.observe(paragraph)
    return () => observer.disconnect()
  }, [text, isLimited])
  return { ref, lineWidth, hasOverflowed: overflow?.text === text && overflow.lineWidth === lineWidth }
}
