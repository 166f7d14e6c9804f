import { type RefObject, useLayoutEffect, useRef } from 'react'
import { useIsPresenting } from '../../store/view.ts'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'

/**
 * Starts each sentence of a paragraph on a new line, unless that makes the paragraph taller. The paragraph must have a
 * hidden `<br>` between its sentences.
 */
export function useSentenceBreaks(text: string): RefObject<HTMLParagraphElement | null> {
  const ref = useRef<HTMLParagraphElement>(null)
  const fontsLoaded = useFontsLoaded()
  const isPresenting = useIsPresenting()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text and its font determine the line breaks
  useLayoutEffect(() => {
    const paragraph = ref.current
    if (!paragraph || !(isPresenting || paragraph.querySelector('br'))) return
    chooseBreaks(paragraph, isPresenting)
    let knownSize = sizeOf(paragraph)
    let frame = 0
    // A resize inside the observer's callback would be reported as an error, so wait for the next frame.
    const observer = new ResizeObserver(() => {
      // An observer also reports the initial size. Choosing the breaks again would lay out the page several times.
      if (sizeOf(paragraph) === knownSize) return
      knownSize = sizeOf(paragraph)
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => chooseBreaks(paragraph, isPresenting))
    })
    observer.observe(paragraph)
    return () => {
      observer.disconnect()
      cancelAnimationFrame(frame)
    }
  }, [text, fontsLoaded, isPresenting])
  return ref
}

const sizeOf = ({ clientWidth, clientHeight }: HTMLElement): string => `${clientWidth}x${clientHeight}`

/** Chips and highlights can change the height of a line by a few pixels, which is not an extra line. */
const HEIGHT_TOLERANCE_PX = 6

function chooseBreaks(paragraph: HTMLElement, isPresenting: boolean): void {
  const breaks = paragraph.querySelectorAll('br')
  for (const lineBreak of breaks) lineBreak.hidden = true
  // Presenter mode has space for two lines, so a longer headline gets a smaller font.
  paragraph.removeAttribute('data-exceeds-two-lines')
  if (isPresenting && paragraph.scrollHeight > 2.5 * Number.parseFloat(getComputedStyle(paragraph).lineHeight))
    paragraph.setAttribute('data-exceeds-two-lines', '')
  const maxHeight = paragraph.scrollHeight + HEIGHT_TOLERANCE_PX
  for (const lineBreak of breaks) {
    lineBreak.hidden = false
    lineBreak.hidden = paragraph.scrollHeight > maxHeight
  }
}
