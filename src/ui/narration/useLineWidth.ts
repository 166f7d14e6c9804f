import { type RefObject, useLayoutEffect, useRef, useState } from 'react'

/**
 * Returns a ref for a paragraph, and the width of its lines in em of the normal font size. The width is measured when
 * the paragraph first appears and when its box changes, but not when the user steps.
 *
 * @param text the text of the paragraph, whose element is replaced together with its text.
 */
export function useLineWidth(text: string): [RefObject<HTMLParagraphElement | null>, number | undefined] {
  const ref = useRef<HTMLParagraphElement>(null)
  const fontSize = useRef<number>(undefined)
  const [lineWidth, setLineWidth] = useState<number>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text has a new element
  useLayoutEffect(() => {
    const paragraph = ref.current
    if (paragraph === null) return
    const measure = () => {
      if (!paragraph.hasAttribute('data-small'))
        fontSize.current = Number.parseFloat(getComputedStyle(paragraph).fontSize)
      if (fontSize.current && paragraph.clientWidth > 0) setLineWidth(paragraph.clientWidth / fontSize.current)
    }
    if (fontSize.current === undefined) measure()
    const observer = new ResizeObserver(measure)
    observer.observe(paragraph)
    return () => observer.disconnect()
  }, [text])
  return [ref, lineWidth]
}
