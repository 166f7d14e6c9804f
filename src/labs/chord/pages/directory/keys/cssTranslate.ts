import type { Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'

/**
 * Returns a CSS translation for an element in an SVG of the given size. It uses percentages, because WebKit applies the
 * CSS `zoom` of presenter mode twice to pixel values. The `transform` attribute is not an alternative, because WebKit
 * does not animate it.
 */
export function toSvgCssTranslate({ x, y }: Point, svg: ElementSize): string {
  return `translate(${(100 * x) / (svg.width || 1)}%, ${(100 * y) / (svg.height || 1)}%)`
}
