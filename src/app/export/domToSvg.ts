import { getCssZoom, getElementRectInViewport } from '../../ui/dom/cssZoom.ts'
import {
  cloneSvgWithStyles,
  createSvgElement,
  hasPreservedSpaces,
  preserveSpaces,
  type SvgAttributes,
  toRgbColor,
} from './standaloneSvg.ts'

/** The viewport position of the image's top left corner. */
interface Origin {
  readonly left: number
  readonly top: number
}

/** Controls and screen reader text, which the image leaves out. */
export const NOT_EXPORTED_SELECTOR =
  '[data-control], [data-view-menu], [data-asks-why], [role="note"][data-explains], .visually-hidden, .katex-mathml, fieldset, [role="status"], dialog'

/**
 * Converts a DOM subtree to SVG. SVG elements are copied, canvases become images, and boxes and text are drawn at their
 * positions on the page.
 */
export function convertDomToSvg(element: Element, origin: Origin): SVGElement {
  const group = createSvgElement('g', {})
  const style = getComputedStyle(element)
  if (style.display === 'none' || element.matches(NOT_EXPORTED_SELECTOR)) return group
  if (style.opacity !== '1') group.setAttribute('opacity', style.opacity)
  const formula = element.getAttribute('data-formula')
  if (formula !== null) group.setAttribute('aria-label', formula)
  const { left, top, width, height } = getElementRectInViewport(element)
  const [x, y] = [left - origin.left, top - origin.top]
  if (element instanceof SVGSVGElement) {
    const copy = cloneSvgWithStyles(element)
    if (copy === undefined) return group
    // Keep the copy as a nested `<svg>` element, because percentage lengths inside it are relative to that element. The
    // viewBox scales its content by the CSS zoom.
    const zoom = getCssZoom(element)
    const viewBox = element.getAttribute('viewBox') ?? `0 0 ${width / zoom} ${height / zoom}`
    // Do not apply these styles twice: `x` and `y` already include the transform, and `group` has the opacity.
    for (const name of ['transform', 'opacity']) copy.removeAttribute(name)
    // The line above a square root is a slice of a very long drawing.
    const overflow = element.matches('[preserveAspectRatio$="slice"]') ? 'hidden' : 'visible'
    for (const [name, value] of Object.entries({ x, y, width, height, viewBox, overflow }))
      copy.setAttribute(name, String(value))
    group.append(copy)
  } else if (element instanceof HTMLCanvasElement) {
    if (width > 0) group.append(createSvgElement('image', { x, y, width, height, href: element.toDataURL() }))
  } else if (element instanceof HTMLImageElement) {
    group.append(createSvgElement('image', { x, y, width, height, href: element.src }))
  } else {
    if (style.visibility === 'visible')
      for (const box of element.getClientRects())
        group.append(...drawBox(getElementRectInViewport(element, box), style, origin, getCssZoom(element)))
    group.append(...drawBeforeMarker(element, style, origin))
    for (const child of [...element.childNodes].flatMap(unwrapTextRun)) {
      if (child instanceof Element) group.append(convertDomToSvg(child, origin))
      else if (child instanceof Text && style.visibility === 'visible')
        group.append(...drawText(child, element, style, origin))
    }
    if (hidesContent(element, style)) return clipToBox(group, { x, y, width, height })
  }
  return group
}

/** A span of the JSX runtime does not inherit an underline, so its text is drawn with the style of the span's parent. */
const unwrapTextRun = (node: Node): Node[] =>
  node instanceof Element && node.matches('[data-text-run]') ? [...node.childNodes] : [node]

/** Whether a part of the element's content is scrolled out of view or cut off. */
function hidesContent(element: Element, style: CSSStyleDeclaration): boolean {
  const overflows = element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1
  return overflows && style.overflow !== 'visible'
}

/** Clips `content` by wrapping it in an `<svg>` element. The viewBox equals `box`, so coordinates do not change. */
function clipToBox(content: SVGElement, box: Record<'x' | 'y' | 'width' | 'height', number>): SVGElement {
  return createSvgElement('svg', { ...box, viewBox: `${box.x} ${box.y} ${box.width} ${box.height}` }, content)
}

const SIDES = ['top', 'right', 'bottom', 'left'] as const

function drawBox(box: DOMRect, style: CSSStyleDeclaration, origin: Origin, zoom: number): SVGElement[] {
  const [x, y] = [box.left - origin.left, box.top - origin.top]
  const { width, height } = box
  if (width === 0 || height === 0) return []
  // A highlight is a CSS gradient. Use its first visible color.
  const highlightColor = style.backgroundImage
    .match(/(?:rgba?|color)\([^)]+\)/g)
    ?.find((item) => toRgbColor(item) !== 'none')
  const fill = toRgbColor(highlightColor ?? style.backgroundColor)
  const borders = SIDES.map((side) => {
    const borderWidth = zoom * Number.parseFloat(style.getPropertyValue(`border-${side}-width`))
    const kind = style.getPropertyValue(`border-${side}-style`)
    const stroke = toRgbColor(style.getPropertyValue(`border-${side}-color`))
    return { side, wide: kind === 'none' || stroke === 'none' ? 0 : borderWidth, stroke, isDashed: kind === 'dashed' }
  })
  const [first] = borders
  const isUniform = borders.every(({ wide, stroke }) => wide === first?.wide && stroke === first.stroke)
  const edge = isUniform ? (first?.wide ?? 0) : 0
  const corner = style.borderTopLeftRadius
  const radius = corner.endsWith('%') ? Number.POSITIVE_INFINITY : zoom * Number.parseFloat(corner) || 0
  const rects: SvgAttributes[] = []
  if (fill !== 'none' || edge > 0) {
    rects.push({
      x: x + edge / 2,
      y: y + edge / 2,
      width: Math.max(0, width - edge),
      height: Math.max(0, height - edge),
      rx: Math.max(0, Math.min(radius, width / 2, height / 2) - edge / 2),
      fill,
      ...(edge > 0 && { stroke: first?.stroke, 'stroke-width': edge }),
      'stroke-dasharray': edge > 0 && first?.isDashed ? `${3 * edge} ${2 * edge}` : undefined,
    })
  }
  // The underline of a changed value is a CSS inset shadow, not a border, so draw it separately.
  const [, under, thick] = style.boxShadow.match(/^(.+) 0px -([\d.]+)px 0px 0px inset$/) ?? []
  if (under !== undefined)
    rects.push({ x, y: y + height - Number(thick), width, height: Number(thick), fill: toRgbColor(under) })
  for (const { side, wide, stroke } of borders) {
    if (isUniform || wide === 0) continue
    const isVertical = side === 'left' || side === 'right'
    rects.push({
      x: side === 'right' ? x + width - wide : x,
      y: side === 'bottom' ? y + height - wide : y,
      width: isVertical ? wide : width,
      height: isVertical ? height : wide,
      fill: stroke,
    })
  }
  return rects.map((rect) => createSvgElement('rect', rect))
}

/** Draws the `::before` marker of an element, such as the diamond in front of a key. */
function drawBeforeMarker(element: Element, outer: CSSStyleDeclaration, origin: Origin): SVGElement[] {
  const style = getComputedStyle(element, '::before')
  const fill = toRgbColor(style.backgroundColor)
  const [box] = element.getClientRects()
  if (style.content !== '""' || style.position !== 'static' || fill === 'none' || box === undefined) return []
  const [width, height] = [Number.parseFloat(style.width), Number.parseFloat(style.height)]
  const x = box.left - origin.left + Number.parseFloat(outer.paddingLeft) + width / 2
  const y = box.top - origin.top + box.height / 2
  const rotation = style.transform === 'none' ? '' : ` ${style.transform}`
  const transform = `translate(${x} ${y})${rotation}`
  return [createSvgElement('rect', { x: -width / 2, y: -height / 2, width, height, fill, transform })]
}

let measureContext: CanvasRenderingContext2D | null | undefined

/** One line of a text node, or its part between two tabs, in viewport pixels. */
interface TextLine {
  readonly top: number
  readonly height: number
  left: number
  right: number
  words: string
  /** False if a word has several boxes, as in text with two directions. `right` then ends too early. */
  isComplete: boolean
}

interface Word {
  word: string
  readonly index: number
}

function listBoxes(text: Text, { word, index }: Word): DOMRect[] {
  const range = document.createRange()
  range.setStart(text, index)
  range.setEnd(text, index + word.length)
  // For the first word of a line, WebKit also reports an empty rectangle at the end of the line before.
  return [...range.getClientRects()].filter(({ width }) => width > 0)
}

/** Divides a word at its line breaks. A Chinese sentence or a long URL is one word on several lines. */
function splitAtLineBreaks(text: Text, whole: Word): Word[] {
  if (listBoxes(text, whole).length < 2) return [whole]
  const pieces: Word[] = []
  let lineBottom = Number.NEGATIVE_INFINITY
  for (const { 0: word, index } of whole.word.matchAll(/.\p{M}*/gu)) {
    const character = { word, index: whole.index + index }
    const box = listBoxes(text, character).at(-1)
    const piece = pieces.at(-1)
    if (piece && (box === undefined || box.top + box.height / 2 < lineBottom)) piece.word += word
    else {
      pieces.push(character)
      lineBottom = box?.bottom ?? lineBottom
    }
  }
  return pieces
}

function measureTextLines(text: Text, parent: Element, keepsSpaces: boolean): TextLine[] {
  const lines: TextLine[] = []
  let end = 0
  const words = [...text.data.matchAll(/\S+/g)].flatMap(({ 0: word, index }) =>
    splitAtLineBreaks(text, { word, index }),
  )
  for (const { word, index } of words) {
    const [first, ...others] = listBoxes(text, { word, index })
    if (first === undefined) continue
    const { left, right, top, height } = getElementRectInViewport(parent, first)
    const isComplete = others.length === 0
    const line = lines.at(-1)
    const gap = keepsSpaces ? text.data.slice(end, index) : ' '
    end = index + word.length
    // SVG has no tab stops, so the text after a tab gets its own position.
    if (line === undefined || Math.abs(line.top - top) >= 2 || gap.includes('\t')) {
      lines.push({ left, right, top, height, words: word, isComplete })
      continue
    }
    line.words += gap + word
    line.left = Math.min(line.left, left)
    line.right = Math.max(line.right, right)
    line.isComplete &&= isComplete
  }
  return lines
}

const unlessDefault = (value: string) => (value === 'normal' || value === 'none' ? undefined : value)

/** Draws a text node line by line, at the positions that the browser computed. */
function drawText(text: Text, parent: Element, style: CSSStyleDeclaration, origin: Origin): SVGElement[] {
  const keepsSpaces = hasPreservedSpaces(style)
  const lines = measureTextLines(text, parent, keepsSpaces)
  if (lines.length === 0) return []
  measureContext ??= document.createElement('canvas').getContext('2d')
  if (measureContext == null) return []
  measureContext.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
  const { fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = measureContext.measureText('x')
  const elements = lines.map(({ left, right, top, height, words, isComplete }) =>
    createSvgElement(
      'text',
      {
        x: left - origin.left,
        y: top - origin.top + (height * above) / (above + below),
        fill: toRgbColor(style.color),
        'font-family': style.fontFamily,
        'font-size': `${Number.parseFloat(style.fontSize) * getCssZoom(parent)}px`,
        // Another SVG viewer may draw the text wider or narrower. Set the width explicitly, so that no gap appears
        // before the next piece of text. Do not set it for a single word: WebKit rounds the width up, which would hide
        // the space after the word.
        textLength: isComplete && words.includes(' ') ? right - left : undefined,
        'font-weight': style.fontWeight,
        'font-style': unlessDefault(style.fontStyle),
        'letter-spacing': unlessDefault(style.letterSpacing),
        'text-decoration': unlessDefault(style.textDecorationLine),
      },
      words,
    ),
  )
  return keepsSpaces ? elements.map(preserveSpaces) : elements
}
