/** The product of the CSS `zoom` of an element and of its ancestors. WebKit has no `currentCSSZoom`. */
export function getCssZoom(element: Element | null): number {
  if (element === null) return 1
  return (Number(getComputedStyle(element).zoom) || 1) * getCssZoom(element.parentElement)
}

let dividesRects: boolean | undefined

/** Whether the browser divides client rectangles by the CSS zoom, as WebKit does. */
function dividesRectsByZoom(): boolean {
  if (dividesRects === undefined) {
    const sample = document.body.appendChild(document.createElement('div'))
    Object.assign(sample.style, { position: 'fixed', width: '10px', zoom: '2' })
    dividesRects = sample.getBoundingClientRect().width < 15
    sample.remove()
  }
  return dividesRects
}

/** Returns an element's client rectangle in viewport pixels (the unit of pointer events), even under CSS `zoom`. */
export function getElementRectInViewport(element: Element, rect: DOMRect = element.getBoundingClientRect()): DOMRect {
  const zoom = dividesRectsByZoom() ? getCssZoom(element) : 1
  if (zoom === 1) return rect
  return new DOMRect(rect.x * zoom, rect.y * zoom, rect.width * zoom, rect.height * zoom)
}
