import type { Page } from '@playwright/test'

export interface VisibleWord {
  readonly word: string
  /** In pixels of a screen that is 1280 px wide. */
  readonly fontSize: number
  /** In an exported picture, the word's edges as fractions of the picture's size. */
  readonly box?: readonly [left: number, top: number, right: number, bottom: number]
}

/** Runs in the page. */
function measureWords(): VisibleWord[] {
  const findClip = (element: Element): DOMRect | undefined => {
    if (!(element instanceof SVGSVGElement))
      return getComputedStyle(element).overflowY === 'visible' ? undefined : element.getBoundingClientRect()
    // The bounding box of an SVG element would include what it clips.
    const { x, y, width, height } = element.viewBox.baseVal
    const { a, d, e, f } = element.getScreenCTM() ?? new DOMMatrix()
    return new DOMRect(a * x + e, d * y + f, a * width, d * height)
  }
  const contains = (outer: DOMRect, { left, top, right, bottom, height }: DOMRect) => {
    // The box of a word has empty space above and below its letters.
    const slack = 0.15 * height
    return (
      left >= outer.left - 1 && right <= outer.right + 1 && top + slack >= outer.top && bottom - slack <= outer.bottom
    )
  }
  const svg = document.querySelector('#picture > svg')
  const picture = svg && findClip(svg)
  const words: VisibleWord[] = []
  const range = document.createRange()
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
    const parent = node.parentElement
    if (!parent?.checkVisibility() || parent.closest('.visually-hidden')) continue
    const clips = [new DOMRect(0, 0, innerWidth, innerHeight)]
    for (let outer: Element | null = parent; outer; outer = outer.parentElement)
      clips.push(...[findClip(outer) ?? []].flat())
    const fontSize = (Number.parseFloat(getComputedStyle(parent).fontSize) * parent.currentCSSZoom * 1280) / innerWidth
    for (const { 0: word, index } of node.data.matchAll(/\w+/g)) {
      range.setStart(node, index)
      range.setEnd(node, index + word.length)
      const rect = range.getBoundingClientRect()
      if (rect.width === 0 || !clips.every((clip) => contains(clip, rect))) continue
      if (!picture || !svg.contains(parent)) {
        words.push({ word, fontSize })
        continue
      }
      const toX = (x: number) => (x - picture.left) / picture.width
      const toY = (y: number) => (y - picture.top) / picture.height
      words.push({ word, fontSize, box: [toX(rect.left), toY(rect.top), toX(rect.right), toY(rect.bottom)] })
    }
  }
  return words
}

/** Lists the words that are completely inside the window and inside every element that clips them. */
export const listVisibleWords = (page: Page): Promise<VisibleWord[]> => page.evaluate(measureWords)
