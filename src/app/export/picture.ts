import { serializeSvg } from '../../ui/xml.ts'
import { drawPage } from './drawPage.ts'
import { fontFaces, opticalSizeRules } from './fonts.ts'
import { colourOf, definitionsFor, draw } from './standAlone.ts'

/** A self-contained SVG image. */
export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

/** The margin around a figure that is exported without its narration, in pixels. */
const MARGIN = 12

/**
 * Captures the stage as it appears on screen.
 *
 * @param withNarration whether to include the narration above the figure.
 */
export async function pictureOfStage(title: string, withSentence: boolean): Promise<Picture> {
  const stage = document.querySelector('[data-stage]')
  const part = withSentence ? stage : stage?.querySelector('[data-figure]')
  if (part == null) throw new Error('this page has no figure.')
  // Jump to the end of all color and position animations.
  for (const animation of document.getAnimations()) animation.finish()
  const box = part.getBoundingClientRect()
  // Shapes at the edge of the figure extend beyond its box.
  const margin = withSentence ? 0 : MARGIN
  const [left, top] = [box.left - margin, box.top - margin]
  const [width, height] = [box.width + 2 * margin, box.height + 2 * margin]
  const drawing = drawPage(part, { left, top })
  const { backgroundColor, fontFeatureSettings } = getComputedStyle(document.body)
  const definitions = definitionsFor(drawing)
  const letters = `text{font-feature-settings:${fontFeatureSettings}}`
  definitions.append(draw('style', {}, letters + opticalSizeRules(drawing) + (await fontFaces(drawing))))
  const svg = draw(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}`, 'text-rendering': 'geometricPrecision' },
    draw('title', {}, title),
    definitions,
    draw('rect', { width, height, fill: colourOf(backgroundColor) }),
    drawing,
  )
  return { svg: serializeSvg(svg), width, height }
}

/** Draws an SVG image on a canvas, with `scale` canvas pixels per CSS pixel. */
export async function paint({ svg, width, height }: Picture, scale: number): Promise<HTMLCanvasElement> {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  try {
    const image = new Image()
    image.src = address
    await image.decode()
    const canvas = document.createElement('canvas')
    canvas.width = Math.round(width * scale)
    canvas.height = Math.round(height * scale)
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
    return canvas
  } finally {
    URL.revokeObjectURL(address)
  }
}

/** Converts an SVG image to PNG. */
export async function pngOf(picture: Picture, scale = 2): Promise<Uint8Array<ArrayBuffer>> {
  const canvas = await paint(picture, scale)
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'))
  if (blob === null) throw new Error('the image is too large for this browser.')
  return new Uint8Array(await blob.arrayBuffer())
}
