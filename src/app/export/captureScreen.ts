import { isNodeCrashed } from '../../engine/kernel/world.ts'
import { notationOf } from '../../narration/notationOf.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { isRunPageOpen, mainView } from '../../store/view.ts'
import { getElementRectInViewport } from '../../ui/dom/cssZoom.ts'
import { usePageBox } from '../../ui/page/pageBox.ts'
import { finishAnimations, unionOfRects, whenPainted } from '../shell/dom.ts'
import { NOT_EXPORTED_SELECTOR } from './domToSvg.ts'
import type { TextRange } from './exportedScreen.ts'
import { captureAreaImage, type SvgImage } from './stageImage.ts'

/** Finds the parts of the headline that the visible narration highlights. */
function findHeadlineHighlights(narration: Element | null, headline: string): TextRange[] {
  if (narration === null) return []
  const ranges: TextRange[] = []
  for (const mark of narration.querySelectorAll('mark')) {
    const text = mark.dataset.text
    if (!text) continue
    const before = document.createRange()
    before.setStart(narration, 0)
    before.setEndBefore(mark)
    // The narration shortens long words, so the mark's offset is approximate. Choose the nearest occurrence.
    const offset = before.toString().length
    const [start] = [headline.lastIndexOf(text, offset), headline.indexOf(text, offset)]
      .filter((index) => index >= (ranges.at(-1)?.[1] ?? 0))
      .sort((a, b) => Math.abs(a - offset) - Math.abs(b - offset))
    if (start !== undefined) ranges.push([start, start + text.length])
  }
  return ranges
}

/** A projected screen, split into its headline and a picture of the rest. */
export interface CapturedScreen {
  readonly headline: string
  readonly highlights: readonly TextRange[]
  readonly picture: SvgImage
  readonly altText: string
}

/**
 * Selects the topic line and the footer. They are not part of the picture, because each export format either writes
 * them as text or omits them.
 */
const FRAME_SELECTOR = '[data-topic-line], [data-presenter-footer]'

/** Shapes at the edge of a figure extend beyond its box by up to this many pixels. */
const MARGIN_px = 12

/** Runs `capture` in presenter mode and the light theme, and then restores the user's mode and theme. */
export async function withLightThemeAndPresenterMode<Result>(capture: () => Promise<Result>): Promise<Result> {
  const root = document.documentElement
  const { theme } = root.dataset
  const { presenting, present } = mainView.getState()
  root.dataset.theme = 'light'
  usePageBox.setState({ isExported: true })
  present(true)
  try {
    // The page, its headline and its figure each adapt to the new size in a frame of their own.
    for (let frame = 0; frame < 3; frame++) await whenPainted()
    return await capture()
  } finally {
    present(presenting)
    usePageBox.setState({ isExported: false })
    root.dataset.theme = theme
  }
}

/**
 * Captures the run or page that this window shows in presenter mode. If it has no narration, `title` becomes the
 * headline.
 *
 * @param includesPanel whether the picture has the lecture's text, question or task beside the figure.
 */
export async function captureShownScreen(title: string, includesPanel = true): Promise<CapturedScreen> {
  const main = document.querySelector('main')
  if (main === null) throw new Error('the page has not loaded yet.')
  finishAnimations()
  const narration = main.querySelector('[data-testid="narration"]')
  // The visible narration shortens long words. The text for screen readers, which follows it, is complete.
  const headline = narration?.nextElementSibling?.getAttribute('data-source') || title
  const highlights = findHeadlineHighlights(narration, headline)
  const parts = findContentParts(main, [...main.querySelectorAll(FRAME_SELECTOR), ...(narration ? [narration] : [])])
  if (includesPanel) parts.push(...document.querySelectorAll('[data-activity] > div'))
  if (parts.length === 0 && main.matches('[data-text-screen]')) parts.push(...main.querySelectorAll('[role="group"]'))
  if (parts.length === 0) throw new Error('this page has no figure.')
  const area = unionOfRects(
    parts.map((part) => getElementRectInViewport(part)),
    MARGIN_px,
  )
  const picture = await captureAreaImage(parts, area, title)
  return { headline, highlights, picture, altText: describePicture(main, picture) }
}

/** Returns the largest visible elements that contain none of the `omitted` elements. */
function findContentParts(element: Element, omitted: readonly Element[]): Element[] {
  if (omitted.includes(element) || element.matches(NOT_EXPORTED_SELECTOR)) return []
  // An exercise's answer may have been shrunk, and the space that it leaves in its ancestors is not part of the picture.
  const isWrapper = omitted.some((part) => element.contains(part)) || element.matches(':has([data-exercise-answer])')
  if (isWrapper || getComputedStyle(element).display === 'contents')
    return [...element.children].flatMap((child) => findContentParts(child, omitted))
  const { width, height } = element.getBoundingClientRect()
  const hasContent = element.textContent !== '' || element.matches('svg, canvas, img, :has(svg, canvas, img)')
  return width > 1 && height > 1 && hasContent ? [element] : []
}

const FIGURE_SELECTOR = ':is(svg, [role="group"]:has(> svg, > div > table))[aria-label]:not([data-presenter-footer] *)'

/** Returns the alt text of the picture of `main`. It leaves out the headline, which every export has as text. */
function describePicture(main: Element, picture: SvgImage): string {
  // A page may hide some of its figures in presenter mode, and those are not in the picture.
  const figure = [...main.querySelectorAll(FIGURE_SELECTOR)].find((element) => element.getClientRects().length > 0)
  // Keyboard hints do not apply to a picture.
  const description = figure?.ariaLabel?.replace(/\. Use the .*|\.$/s, '')
  const run = isRunPageOpen() ? getVisibleRun() : undefined
  const details = run === undefined ? [describeText(picture)] : describeRun(main, run)
  const image = main.querySelector('img')?.alt
  return [description && `${description}.`, image, ...details].filter(Boolean).join(' ') || 'A figure.'
}

function describeRun(main: Element, { frame, protocol }: LoadedRun): string[] {
  const { write, formatNode } = notationOf(protocol, frame)
  const drawn = (attribute: string) =>
    new Set(Array.from(main.querySelectorAll(`[${attribute}]`), (shape) => shape.getAttribute(attribute)))
  const [drawnNodes, drawnMessages] = [drawn('data-node'), drawn('data-message')]
  const nodes = frame.addresses
    .filter((node) => drawnNodes.has(String(node)))
    .sort((a, b) => String(a).localeCompare(String(b), 'en', { numeric: true }))
    .map((node) => (isNodeCrashed(frame, node) ? `${formatNode(node)} (crashed)` : formatNode(node)))
  const messages = frame.inFlight
    .filter(({ id }) => drawnMessages.has(String(id)))
    .map(
      ({ message, from, to }) =>
        `“${write(protocol.label(message, frame))}” from ${formatNode(from)} to ${formatNode(to)}`,
    )
  const sides =
    frame.networkPartition?.map(
      (group) => `(${group.slice(0, 20).map(formatNode).join(', ')}${group.length > 20 ? ', …' : ''})`,
    ) ?? []
  return [
    formatList('Nodes', nodes, 20),
    formatList('Sides of the network partition', sides, 5),
    formatList('Messages in flight', messages, 5),
  ]
}

function describeText({ svg }: SvgImage): string {
  // Parsing a style element would violate the page's Content Security Policy.
  const withoutStyles = svg.slice(0, svg.indexOf('<style>')) + svg.slice(svg.indexOf('</style>') + '</style>'.length)
  // A formula is a group of single glyphs, and its label has the whole formula.
  const texts = new DOMParser()
    .parseFromString(withoutStyles, 'image/svg+xml')
    .querySelectorAll('g[aria-label], text:not(g[aria-label] *)')
  const labels = new Set(Array.from(texts, (text) => text.getAttribute('aria-label') ?? text.textContent.trim()))
  return formatList('Text in the picture', [...labels].filter(Boolean), 40)
}

function formatList(title: string, items: readonly string[], max: number): string {
  const more = items.length > max ? `, and ${items.length - max} more` : ''
  return items.length === 0 ? '' : `${title}: ${items.slice(0, max).join(', ')}${more}.`
}
