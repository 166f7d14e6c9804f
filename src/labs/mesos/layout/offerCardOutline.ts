import type { PixelRect } from '../../../scene/graphics/geometry.ts'

/**
 * Returns the SVG path of an offer card, which is shaped like a ticket: a rounded rectangle with a round notch on each
 * side. `fold` is the distance from the top edge to the notches.
 */
export function getOfferCardOutline(
  { x, y, width, height }: PixelRect,
  fold: number,
  notch: number,
  radius: number,
): string {
  const side = fold - radius - notch
  const rest = height - fold - radius - notch
  return [
    `M${x + radius} ${y}h${width - 2 * radius}a${radius} ${radius} 0 0 1 ${radius} ${radius}`,
    `v${side}a${notch} ${notch} 0 0 0 0 ${2 * notch}v${rest}`,
    `a${radius} ${radius} 0 0 1 ${-radius} ${radius}h${-(width - 2 * radius)}a${radius} ${radius} 0 0 1 ${-radius} ${-radius}`,
    `v${-rest}a${notch} ${notch} 0 0 0 0 ${-2 * notch}v${-side}a${radius} ${radius} 0 0 1 ${radius} ${-radius}z`,
  ].join('')
}
