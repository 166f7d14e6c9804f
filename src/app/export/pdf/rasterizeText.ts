import { createPaletteImage, type PaletteImage } from '../paletteImage.ts'
import { PDF_LINE_HEIGHT, type PdfTextStyle, wrapTextToWidth } from './wrapText.ts'

/** Draws text that wraps at `width` points. Returns its lines, and an image of them that is `width` points wide. */
export type TextRasterizer = (
  text: string,
  style: PdfTextStyle,
  width: number,
) => { readonly lines: readonly string[]; readonly image: PaletteImage; measure(text: string): number }

const PIXELS_PER_POINT = 3

/** These fonts look like the standard PDF fonts around the image. */
export const FONT_FAMILIES = { serif: '"Times New Roman", Times, serif', sans: 'Helvetica, Arial, sans-serif' } as const

/** Renders text on a canvas, which can use any font installed on this computer. */
export const rasterizeText: TextRasterizer = (text, { font, size, color }, width) => {
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (context === null) throw new Error('this browser cannot draw text on a canvas.')
  const cssFont = font === 'bold' ? `bold ${size}px ${FONT_FAMILIES.sans}` : `${size}px ${FONT_FAMILIES[font]}`
  context.font = cssFont
  const measure = (part: string) => context.measureText(part).width
  const lines = wrapTextToWidth(text, width, measure)
  // Resizing a canvas resets its font, so the font is set again below.
  canvas.width = PIXELS_PER_POINT * width
  canvas.height = Math.ceil(PIXELS_PER_POINT * PDF_LINE_HEIGHT * size * lines.length)
  context.fillStyle = '#fff'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.scale(PIXELS_PER_POINT, PIXELS_PER_POINT)
  context.font = cssFont
  context.fillStyle = `#${color}`
  for (const [i, line] of lines.entries()) context.fillText(line, 0, size * (1 + PDF_LINE_HEIGHT * i))
  return { lines, measure, image: createPaletteImage(context.getImageData(0, 0, canvas.width, canvas.height)) }
}
