import type { Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'

/**
 * Returns a CSS `translate()` for an element in an SVG of the given size.
 *
 * It uses percentages because of a WebKit bug: under the CSS `zoom` of presenter mode, pixel values are scaled twice.
 * The SVG `transform` attribute would avoid the bug, but WebKit does not animate that attribute.
 */
export function toSvgCssTranslate({ x, y }: Point, svg: ElementSize): string {
  return `translate(${(100 * x) / (svg.width || 1)}%, ${(100 * y) / (svg.height || 1)}%)`
}
