import { fnv1aHash } from '../../engine/text/fnv1aHash.ts'
import { type PixelRect, roundToTenth } from '../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../ui/dom/cssZoom.ts'
import { type Landmarks, PDF_PAGE_ID, WORD_ID_PREFIX } from './strokeAnchors.ts'

const IGNORED_SELECTOR = '[data-presenter-footer], [data-topic-line], .visually-hidden, .katex-mathml, defs, dialog'

/** Measures the parts of the screen that ink can mark: a page of a PDF, or else the nodes, pictures and words. */
export function measureLandmarks(root: Element): Landmarks {
  const landmarks = new Map<string, PixelRect>()
  const counts = new Map<string, number>()
  const add = (name: string, element: Element, rect?: DOMRect) => {
    const { x, y, width, height } = getElementRectInViewport(element, rect)
    if (width < 1 || height < 1) return
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    const box = { x: roundToTenth(x), y: roundToTenth(y), width: roundToTenth(width), height: roundToTenth(height) }
    landmarks.set(count === 0 ? name : `${name}#${count}`, box)
  }
  const pdfPage = root.querySelector('[data-pdf-page]')
  if (pdfPage) {
    add(PDF_PAGE_ID, pdfPage)
    return landmarks
  }
  for (const element of root.querySelectorAll('[data-node], img, canvas'))
    if (isShown(element)) add(`${element.localName}:${element.getAttribute('data-node') ?? ''}`, element)
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const { parentElement: parent, textContent } = text
    if (!parent || !textContent || !isShown(parent)) continue
    // The surrounding text tells equal words apart, even if a smaller figure leaves some of them out.
    const context = `${parent.localName} ${parent.closest('[data-node]')?.getAttribute('data-node')} ${textContent}`
    for (const { index, 0: word } of textContent.matchAll(/\S+/g)) {
      range.setStart(text, index)
      range.setEnd(text, index + word.length)
      add(
        `${WORD_ID_PREFIX}${fnv1aHash(context).toString(36)}:${index}`,
        parent,
        range.getClientRects()[0] ?? new DOMRect(),
      )
    }
  }
  return landmarks
}

const isShown = (element: Element): boolean =>
  element.closest(IGNORED_SELECTOR) === null && getComputedStyle(element).visibility === 'visible'
