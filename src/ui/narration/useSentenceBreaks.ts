import { type RefObject, useLayoutEffect, useRef } from 'react'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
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
  // A third line would push the figure down on a projector, and beside the column of a question.
  const hasTwoLines = useCurrentLectureStopStore((stop) => stop.hasPanelColumn && !stop.task) || isPresenting
  useLayoutEffect(() => {
    const paragraph = ref.current
    if (!paragraph || !(hasTwoLines || paragraph.querySelector('br'))) return
    const key = `${fontsLoaded} ${isPresenting} ${hasTwoLines} ${innerWidth} ${text}`
    const choose = () => rememberBreaks(key, chooseBreaks(paragraph, hasTwoLines))
    // Choosing lays out the page several times. If a remembered choice no longer fits, the observer corrects it.
    let knownSize = applyBreaks(paragraph, recentBreaks.get(key) ?? choose())
    let frame = 0
    // A resize inside the observer's callback would be reported as an error, so wait for the next frame.
    const observer = new ResizeObserver(() => {
      // An observer also reports the initial size. Choosing the breaks again would lay out the page several times.
      if (sizeOf(paragraph) === knownSize) return
      knownSize = sizeOf(paragraph)
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(choose)
    })
    observer.observe(paragraph)
    return () => {
      observer.disconnect()
      cancelAnimationFrame(frame)
    }
  }, [text, fontsLoaded, isPresenting, hasTwoLines])
  return ref
}

const sizeOf = ({ clientWidth, clientHeight }: HTMLElement): string => `${clientWidth}x${clientHeight}`

/** Chips and highlights can change the height of a line by a few pixels, which is not an extra line. */
const HEIGHT_TOLERANCE_PX = 6

interface SentenceBreaks {
  readonly hidden: readonly boolean[]
  readonly exceedsTwoLines: boolean
  /** The size of the paragraph with these breaks. */
  readonly size: string
}

const MAX_REMEMBERED_PARAGRAPHS = 50
const recentBreaks = new Map<string, SentenceBreaks>()

function rememberBreaks(key: string, breaks: SentenceBreaks): SentenceBreaks {
  if (recentBreaks.size >= MAX_REMEMBERED_PARAGRAPHS) recentBreaks.clear()
  recentBreaks.set(key, breaks)
  return breaks
}

function applyBreaks(paragraph: HTMLElement, { hidden, exceedsTwoLines, size }: SentenceBreaks): string {
  for (const [i, lineBreak] of paragraph.querySelectorAll('br').entries())
    lineBreak.toggleAttribute('hidden', hidden[i])
  paragraph.toggleAttribute('data-exceeds-two-lines', exceedsTwoLines)
  return size
}

function chooseBreaks(paragraph: HTMLElement, hasTwoLines: boolean): SentenceBreaks {
  const breaks = paragraph.querySelectorAll('br')
  for (const lineBreak of breaks) lineBreak.hidden = true
  // A headline that exceeds its two lines gets a smaller font.
  paragraph.removeAttribute('data-exceeds-two-lines')
  if (hasTwoLines && paragraph.scrollHeight > 2.5 * Number.parseFloat(getComputedStyle(paragraph).lineHeight))
    paragraph.setAttribute('data-exceeds-two-lines', '')
  const maxHeight = paragraph.scrollHeight + HEIGHT_TOLERANCE_PX
  for (const lineBreak of breaks) {
    lineBreak.hidden = false
    lineBreak.hidden = paragraph.scrollHeight > maxHeight
  }
  const hidden = [...breaks].map((lineBreak) => lineBreak.hasAttribute('hidden'))
  return { hidden, exceedsTwoLines: paragraph.hasAttribute('data-exceeds-two-lines'), size: sizeOf(paragraph) }
}
