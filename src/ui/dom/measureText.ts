import { estimateTextWidth } from '../../scene/graphics/fitText.ts'

const widths = new Map<string, number>()
let context: CanvasRenderingContext2D | null | undefined

/**
 * Returns the width of a text in pixels, rounded up.
 *
 * @param font A CSS font, such as `500 13.5px Inter`.
 * @param fontsLoaded Whether the fonts have loaded. Only then is the result cached.
 */
export function measureTextWidth(text: string, font: string, fontsLoaded: boolean): number {
  const key = `${font}|${text}`
  const cached = widths.get(key)
  if (cached !== undefined) return cached
  const width = Math.ceil(measure(text, font))
  if (fontsLoaded) widths.set(key, width)
  return width
}

function measure(text: string, font: string): number {
  context ??= document.createElement('canvas').getContext('2d')
  if (context === null) return estimateTextWidth(text, Number(/(\d+(?:\.\d+)?)px/.exec(font)?.[1] ?? 14))
  context.font = font
  // The page uses tabular digits, so every digit is as wide as a 0.
  return context.measureText(text.replace(/\d/g, '0')).width
}
