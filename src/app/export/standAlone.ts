export const SVG = 'http://www.w3.org/2000/svg'

type Attributes = Readonly<Record<string, string | number>>

export function draw(name: string, attributes: Attributes, ...children: readonly (Node | string)[]): SVGElement {
  const element = document.createElementNS(SVG, name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value))
  element.append(...children)
  return element
}

/** The style properties that a child inherits from its parent. */
const INHERITED = [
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
const OWN = { opacity: '1', 'clip-path': 'none', mask: 'none', 'text-decoration-line': 'none' } as const

/** Attributes that computed styles replace, and attributes that only the live page needs. */
const LEFT_OUT = /^(?:class|style|role|tabindex|transform|focusable|cursor|pointer-events|data-.*|aria-.*)$/

/**
 * Clones an SVG element and writes its computed styles as attributes, which every SVG viewer supports.
 *
 * @param isRoot whether the clone gets a different parent, and so cannot rely on inherited styles.
 */
export function copyDrawing(element: Element, isTop = true): Element | undefined {
  const style = getComputedStyle(element)
  if (style.display === 'none') return undefined
  const copy = element.cloneNode(false) as Element
  for (const { name } of element.attributes) {
    if (LEFT_OUT.test(name) || name in OWN || (INHERITED as readonly string[]).includes(name)) {
      copy.removeAttribute(name)
    }
  }
  const above = isTop || element.parentElement === null ? undefined : getComputedStyle(element.parentElement)
  for (const name of INHERITED) {
    const value = style.getPropertyValue(name)
    if (value !== '' && value !== above?.getPropertyValue(name)) copy.setAttribute(name, plainValue(value))
  }
  for (const [name, usual] of Object.entries(OWN)) {
    const value = style.getPropertyValue(name)
    if (value !== '' && value !== usual) copy.setAttribute(name.replace('-line', ''), plainValue(value))
  }
  // WebKit's computed style does not include the `transform` attribute.
  const transform = element.getAttribute('transform') || style.transform
  if (element instanceof SVGGraphicsElement && transform !== 'none') copy.setAttribute('transform', transform)
  for (const child of element.childNodes) {
    const inner = child instanceof Element ? copyDrawing(child, false) : child.cloneNode()
    if (inner !== undefined) copy.append(inner)
  }
  return copy
}

const plainValue = (value: string) =>
  /^(?:rgba|color|oklab|oklch)\(/.test(value) ? colourOf(value) : value.replace(/url\("(#[^"]+)"\)/g, 'url($1)')

const colours = new Map<string, string>()
let pixel: CanvasRenderingContext2D | null | undefined

/**
 * Converts a CSS color to `rgb()` or `rgba()`, which older programs support. A fully transparent color becomes `none`.
 */
export function colourOf(value: string): string {
  const known = colours.get(value)
  if (known !== undefined) return known
  pixel ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (pixel == null) return value
  pixel.clearRect(0, 0, 1, 1)
  pixel.fillStyle = value
  pixel.fillRect(0, 0, 1, 1)
  const [red, green, blue, alpha = 0] = pixel.getImageData(0, 0, 1, 1).data
  const colour =
    alpha === 0
      ? 'none'
      : alpha === 255
        ? `rgb(${red}, ${green}, ${blue})`
        : `rgba(${red}, ${green}, ${blue}, ${(alpha / 255).toFixed(3)})`
  colours.set(value, colour)
  return colour
}

/** Returns a `defs` element with the arrowheads and patterns that an SVG image references, directly or indirectly. */
export function definitionsFor(drawing: Element): SVGElement {
  const definitions = draw('defs', {})
  const found = new Set<string>()
  const look = (part: Element) => {
    for (const element of [part, ...part.querySelectorAll('*')]) {
      for (const { name, value } of element.attributes) {
        const id = /^url\(#(.+)\)$/.exec(value)?.[1] ?? (name === 'href' ? value.replace(/^#/, '') : undefined)
        if (id === undefined || found.has(id)) continue
        found.add(id)
        const target = drawing.querySelector(`#${CSS.escape(id)}`) ? null : document.getElementById(id)
        const copy = target === null ? undefined : copyDrawing(target)
        if (copy === undefined) continue
        definitions.append(copy)
        look(copy)
      }
    }
  }
  look(drawing)
  return definitions
}
