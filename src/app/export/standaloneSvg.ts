export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'

/** An attribute whose value is undefined is left out. */
export type SvgAttributes = Readonly<Record<string, string | number | undefined>>

const XML_NAMESPACE = 'http://www.w3.org/XML/1998/namespace'

/** Keeps repeated spaces in a text element, which SVG would draw as one space. */
export function preserveSpaces<Text extends Element>(text: Text): Text {
  text.setAttributeNS(XML_NAMESPACE, 'xml:space', 'preserve')
  return text
}

export const hasPreservedSpaces = ({ whiteSpace }: CSSStyleDeclaration): boolean =>
  ['pre', 'pre-wrap', 'break-spaces'].includes(whiteSpace)

export function createSvgElement(
  name: string,
  attributes: SvgAttributes,
  ...children: readonly (Node | string)[]
): SVGElement {
  const element = document.createElementNS(SVG_NAMESPACE, name)
  for (const [key, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(key, String(value))
  element.append(...children)
  return element
}

/** The style properties that a child inherits from its parent. */
const INHERITED_STYLES = [
  'fill',
  'fill-opacity',
  'fill-rule',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'stroke-opacity',
  'font-family',
  'font-size',
  'font-weight',
  'font-style',
  'letter-spacing',
  'text-anchor',
  'dominant-baseline',
  'paint-order',
  'marker-start',
  'marker-mid',
  'marker-end',
  'visibility',
] as const

/** The style properties that are not inherited, with their default values. */
const NON_INHERITED_DEFAULTS = {
  opacity: '1',
  'clip-path': 'none',
  mask: 'none',
  'text-decoration-line': 'none',
} as const

/** Attributes that computed styles replace, and attributes that only the live page needs. */
const DROPPED_ATTRIBUTES = /^(?:class|style|role|tabindex|transform|focusable|cursor|pointer-events|data-.*|aria-.*)$/

/**
 * Clones an SVG element and writes its computed styles as attributes, which every SVG viewer supports.
 *
 * @param inherited the values of `INHERITED_STYLES` that the clone gets from its parent.
 */
export function cloneSvgWithStyles(element: Element, inherited: readonly string[] = []): Element | undefined {
  const style = getComputedStyle(element)
  if (style.display === 'none') return undefined
  const copy = element.cloneNode(false) as Element
  for (const { name } of element.attributes) {
    if (
      DROPPED_ATTRIBUTES.test(name) ||
      name in NON_INHERITED_DEFAULTS ||
      (INHERITED_STYLES as readonly string[]).includes(name)
    ) {
      copy.removeAttribute(name)
    }
  }
  const values = INHERITED_STYLES.map((name, i) => {
    const value = style.getPropertyValue(name)
    if (value !== '' && value !== inherited[i]) copy.setAttribute(name, toPortableValue(value))
    return value
  })
  for (const [name, defaultValue] of Object.entries(NON_INHERITED_DEFAULTS)) {
    const value = style.getPropertyValue(name)
    if (value !== '' && value !== defaultValue) copy.setAttribute(name.replace('-line', ''), toPortableValue(value))
  }
  if (element instanceof SVGTextContentElement && hasPreservedSpaces(style)) preserveSpaces(copy)
  // Read the `transform` attribute first, because WebKit leaves it out of the computed style.
  const transform = element.getAttribute('transform') || style.transform
  if (element instanceof SVGGraphicsElement && transform !== 'none') copy.setAttribute('transform', transform)
  for (const child of element.childNodes) {
    const inner = child instanceof Element ? cloneSvgWithStyles(child, values) : child.cloneNode()
    if (inner !== undefined) copy.append(inner)
  }
  return copy
}

const toPortableValue = (value: string) =>
  /^(?:rgba|color|oklab|oklch)\(/.test(value) ? toRgbColor(value) : value.replace(/url\("(#[^"]+)"\)/g, 'url($1)')

const colorCache = new Map<string, string>()
let pixel: CanvasRenderingContext2D | null | undefined

/**
 * Converts a CSS color to `rgb()` or `rgba()`, which older programs support. A fully transparent color becomes `none`.
 */
export function toRgbColor(value: string): string {
  const known = colorCache.get(value)
  if (known !== undefined) return known
  pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (pixel == null) return value
  pixel.clearRect(0, 0, 1, 1)
  pixel.fillStyle = value
  pixel.fillRect(0, 0, 1, 1)
  const [red, green, blue, alpha = 0] = pixel.getImageData(0, 0, 1, 1).data
  const color =
    alpha === 0
      ? 'none'
      : alpha === 255
        ? `rgb(${red}, ${green}, ${blue})`
        : `rgba(${red}, ${green}, ${blue}, ${(alpha / 255).toFixed(3)})`
  colorCache.set(value, color)
  return color
}

/** Returns a `defs` element with the arrowheads and patterns that an SVG image references, directly or indirectly. */
export function collectSvgDefs(drawing: Element): SVGElement {
  const definitions = createSvgElement('defs', {})
  const found = new Set<string>()
  const collect = (part: Element) => {
    for (const element of [part, ...part.querySelectorAll('*')]) {
      for (const { name, value } of element.attributes) {
        const id = /^url\(#(.+)\)$/.exec(value)?.[1] ?? (name === 'href' ? value.replace(/^#/, '') : undefined)
        if (id === undefined || found.has(id)) continue
        found.add(id)
        const target = drawing.querySelector(`#${CSS.escape(id)}`) ? null : document.getElementById(id)
        const copy = target === null ? undefined : cloneSvgWithStyles(target)
        if (copy === undefined) continue
        definitions.append(copy)
        collect(copy)
      }
    }
  }
  collect(drawing)
  return definitions
}
