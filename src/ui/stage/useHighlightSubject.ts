import { useLayoutEffect } from 'react'
import type { HtmlElementRef } from '../hooks/useElementSize.ts'

/** The kind of mark that the sentence is about. The sentence's highlight takes the color of that mark. */
export type HighlightSubject = 'key' | 'message' | 'failure'

/**
 * Names the subject in an attribute of the page. A selector such as `main:has(.key) mark` would need no code, but the
 * browser would then restyle much of the page after every change of the figure.
 */
export function useHighlightSubject(figure: HtmlElementRef, subject: HighlightSubject | false | undefined): void {
  useLayoutEffect(() => {
    if (!subject) return
    const page = figure.current?.closest('main')
    page?.setAttribute('data-highlight-subject', subject)
    return () => page?.removeAttribute('data-highlight-subject')
  }, [figure, subject])
}
