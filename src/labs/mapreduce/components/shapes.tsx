import { getCategoryStyleForIndex, getSvgFillForCategory } from '../../../scene/graphics/categoryStyle.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'

/** Returns the SVG path of a rectangle with a cut corner, which stands for a block or a file. */
export function documentOutlinePath({ x, y, width, height }: PixelRect, maxCut = 14): string {
  const cut = Math.min(maxCut, height / 3)
  return `M${x} ${y}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`
}

/** Returns the `data-variant` that gives an element and its content the color of a reducer. */
export const colorVariantOfReducer = (reducer: number): string => `reducer${getCategoryStyleForIndex(reducer)}`

export const toneOfReducer = (reducer: number): Tone => `category${getCategoryStyleForIndex(reducer)}`

/** Returns the fill color or pattern that identifies a reducer. */
export function svgFillForReducer(reducer: number): string {
  return getSvgFillForCategory(getCategoryStyleForIndex(reducer))
}
