import { useView } from '../../store/view.ts'
import { getViewportRect } from '../../ui/dom/cssZoom.ts'
import { EXCLUDED_FROM_IMAGES } from './domToSvg.ts'
import type { TextRange } from './exportedScreen.ts'
import { findHeadlineHighlights } from './headlineHighlights.ts'
import { captureAreaImage, finishAnimations, type SvgImage } from './stageImage.ts'

/** A projected screen, split into its headline and a picture of the rest. */
export interface CapturedScreen {
  readonly headline: string
  readonly highlights: readonly TextRange[]
  readonly picture: SvgImage
  readonly altText: string
}

/** The parts of a projected screen that every export format writes as text or leaves out. */
const FRAME_SELECTOR = '[data-topic-line], [data-presenter-footer]'

/** Shapes at the edge of a figure extend beyond its box by up to this many pixels. */
const MARGIN_px = 12

/** Resolves after the next paint. A background tab is never painted, so a timeout is the fallback. */
export const waitForPaint = (): Promise<void> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => requestAnimationFrame(() => resolve()))
    setTimeout(resolve, 300)
  })

/** Runs `capture` in presenter mode and the light theme, and then restores the user's mode and theme. */
export async function inLightPresenterMode<Result>(capture: () => Promise<Result>): Promise<Result> {
  const root = document.documentElement
  const { theme } = root.dataset
  const { presenting, present } = useView.getState()
  root.dataset.theme = 'light'
  present(true)
  try {
    // The figure measures its new size after the first paint, and is drawn at that size in the second.
    await waitForPaint()
    await waitForPaint()
    return await capture()
  } finally {
    present(presenting)
    root.dataset.theme = theme
  }
}

/** Captures the run or page that this window shows in presenter mode. Without a narration, `title` is the headline. */
export async function captureShownScreen(title: string): Promise<CapturedScreen> {
  const main = document.querySelector('main')
  if (main === null) throw new Error('the page has not loaded yet.')
  finishAnimations()
  const narration = main.querySelector('[data-testid="narration"]')
  // The visible narration shortens long words. The text for screen readers, which follows it, is complete.
  const headline = narration?.nextElementSibling?.textContent || title
  const highlights = findHeadlineHighlights(narration, headline)
  const parts = findContentParts(main, [...main.querySelectorAll(FRAME_SELECTOR), ...(narration ? [narration] : [])])
  if (parts.length === 0) throw new Error('this page has no figure.')
  const picture = await captureAreaImage(parts, surroundingArea(parts.map((part) => getViewportRect(part))), title)
  return { headline, highlights, picture, altText: describePicture(main, headline) }
}

/** Returns the largest visible elements that contain none of the `omitted` elements. */
function findContentParts(element: Element, omitted: readonly Element[]): Element[] {
  if (omitted.includes(element) || element.matches(EXCLUDED_FROM_IMAGES)) return []
  if (omitted.some((part) => element.contains(part)) || getComputedStyle(element).display === 'contents')
    return [...element.children].flatMap((child) => findContentParts(child, omitted))
  const { width, height } = element.getBoundingClientRect()
  const hasContent = element.textContent !== '' || element.matches('svg, canvas, :has(svg, canvas)')
  return width > 1 && height > 1 && hasContent ? [element] : []
}

function surroundingArea(boxes: readonly DOMRect[]): DOMRect {
  const left = Math.min(...boxes.map((box) => box.left)) - MARGIN_px
  const top = Math.min(...boxes.map((box) => box.top)) - MARGIN_px
  const right = Math.max(...boxes.map((box) => box.right)) + MARGIN_px
  const bottom = Math.max(...boxes.map((box) => box.bottom)) + MARGIN_px
  return new DOMRect(left, top, right - left, bottom - top)
}

/** Joins the figure's description for screen readers and the headline. Keyboard hints do not apply to a picture. */
function describePicture(main: Element, headline: string): string {
  const figure = main.querySelector('svg[aria-label]:not([data-presenter-footer] *)')
  const description = figure?.ariaLabel?.replace(/\. Use the .*|\.$/s, '')
  return description ? `${description}. ${headline}` : headline
}
