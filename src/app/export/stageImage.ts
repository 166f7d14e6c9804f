import { serializeSvg } from '../../ui/dom/xml.ts'
import { convertDomToSvg } from './domToSvg.ts'
import { embedFontFaces, fontOpticalSizingCss } from './embedFonts.ts'
import { collectSvgDefs, createSvgElement, toRgbColor } from './standaloneSvg.ts'

/** A self-contained SVG image. */
export interface SvgImage {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/** The margin around a figure that is exported without its narration, in pixels. */
const MARGIN = 12

/**
 * Captures the current figure as an SVG image, as it appears on screen.
 *
 * @param withNarration whether to include the narration above the figure.
 */
export async function captureStageImage(title: string, withNarration: boolean): Promise<SvgImage> {
  const stage = document.querySelector('[data-stage]')
  const part = withNarration ? stage : stage?.querySelector('[data-figure]')
  if (part == null) throw new Error('this page has no figure.')
  // Jump to the end of all color and position animations.
  for (const animation of document.getAnimations()) animation.finish()
  const box = part.getBoundingClientRect()
  // Shapes at the edge of the figure extend beyond its box.
  const margin = withNarration ? 0 : MARGIN
  const [left, top] = [box.left - margin, box.top - margin]
  const [width, height] = [box.width + 2 * margin, box.height + 2 * margin]
  const drawing = convertDomToSvg(part, { left, top })
  const { backgroundColor, fontFeatureSettings } = getComputedStyle(document.body)
  const definitions = collectSvgDefs(drawing)
  const fontRules = `text{font-feature-settings:${fontFeatureSettings}}`
  definitions.append(
    createSvgElement('style', {}, fontRules + fontOpticalSizingCss(drawing) + (await embedFontFaces(drawing))),
  )
  const svg = createSvgElement(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}`, 'text-rendering': 'geometricPrecision' },
    createSvgElement('title', {}, title),
    definitions,
    createSvgElement('rect', { width, height, fill: toRgbColor(backgroundColor) }),
    drawing,
  )
  return { svg: serializeSvg(svg), width, height }
}

/** Draws an SVG image on a canvas, with `scale` canvas pixels per CSS pixel. */
export async function rasterizeSvg({ svg, width, height }: SvgImage, scale: number): Promise<HTMLCanvasElement> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    const image = new Image()
    image.src = url
    await image.decode()
    const canvas = document.createElement('canvas')
    canvas.width = Math.round(width * scale)
    canvas.height = Math.round(height * scale)
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
    return canvas
  } finally {
    URL.revokeObjectURL(url)
  }
}

/** Converts an SVG image to PNG. */
export async function encodePng(picture: SvgImage, scale = 2): Promise<Uint8Array<ArrayBuffer>> {
  const canvas = await rasterizeSvg(picture, scale)
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'))
  if (blob === null) throw new Error('the image is too large for this browser.')
  return new Uint8Array(await blob.arrayBuffer())
}
