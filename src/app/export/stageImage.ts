import { serializeSvg } from '../../ui/dom/xml.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { finishAnimations } from '../shell/dom.ts'
import { convertDomToSvg } from './domToSvg.ts'
import { createOpticalSizeCss, embedFontFaces } from './embedFonts.ts'
import { scaleToFit } from './exportedScreen.ts'
import { createLargePaletteImage, type PaletteImage } from './paletteImage.ts'
import { collectSvgDefs, createSvgElement, SVG_NAMESPACE, toRgbColor } from './standaloneSvg.ts'

/** A self-contained SVG image. */
export interface SvgImage extends ElementSize {
  readonly svg: string
}

/** Captures the run's figure and narration as an SVG image, as they appear on screen. */
export async function captureRunFigureImage(title: string): Promise<SvgImage> {
  const stage = document.querySelector('[data-stage]')
  if (stage === null) throw new Error('this page has no figure.')
  return captureElementImage(stage, title)
}

export function captureElementImage(element: Element, title: string): Promise<SvgImage> {
  finishAnimations()
  return captureAreaImage([element], element.getBoundingClientRect(), title)
}

/** Captures the parts of `elements` that lie in an area of the viewport. */
export async function captureAreaImage(
  elements: readonly Element[],
  area: DOMRect,
  title: string,
  background?: string,
): Promise<SvgImage> {
  const { width, height } = area
  const drawing = createSvgElement('g', {}, ...elements.map((element) => convertDomToSvg(element, area)))
  const { backgroundColor, fontFeatureSettings } = getComputedStyle(document.body)
  const definitions = collectSvgDefs(drawing)
  definitions.append(
    createSvgElement('style', {}, `text{font-feature-settings:${fontFeatureSettings}}${createOpticalSizeCss(drawing)}`),
  )
  const fontFaces = await embedFontFaces(drawing)
  const svg = createSvgElement(
    'svg',
    { width, height, viewBox: `0 0 ${width} ${height}`, 'text-rendering': 'geometricPrecision' },
    createSvgElement('title', {}, title),
    definitions,
    createSvgElement('rect', { width, height, fill: toRgbColor(background ?? backgroundColor) }),
    drawing,
  )
  // The fonts are most of the text and need no escaping, so they bypass the serializer.
  return { svg: serializeSvg(svg).replace('</style>', (tag) => fontFaces + tag), width, height }
}

/** Calls `draw` with an image that has `scale` pixels per CSS pixel, so that no browser enlarges a smaller bitmap. */
export async function withDecodedSvg<Result>(
  { svg, width, height }: SvgImage,
  scale: number,
  draw: (image: HTMLImageElement) => Result | Promise<Result>,
): Promise<Result> {
  const size = `width="${Math.round(width * scale)}" height="${Math.round(height * scale)}"`
  const root = `<svg xmlns="${SVG_NAMESPACE}" ${size} viewBox="0 0 ${width} ${height}" preserveAspectRatio="none">`
  const parts = [root, svg.slice(svg.indexOf('<svg')), '</svg>']
  const url = URL.createObjectURL(new Blob(parts, { type: 'image/svg+xml' }))
  try {
    const image = new Image()
    image.src = url
    await image.decode()
    return await draw(image)
  } finally {
    URL.revokeObjectURL(url)
  }
}

/** Draws an SVG image on a canvas, with `scale` canvas pixels per CSS pixel. */
const rasterizeSvg = (picture: SvgImage, scale: number): Promise<HTMLCanvasElement> =>
  withDecodedSvg(picture, scale, (image) => {
    const canvas = document.createElement('canvas')
    canvas.width = image.width
    canvas.height = image.height
    canvas.getContext('2d', { willReadFrequently: true })?.drawImage(image, 0, 0, canvas.width, canvas.height)
    return canvas
  })

/** Returns the pixels of an SVG image, with `scale` pixels per CSS pixel. */
export async function readSvgPixels(picture: SvgImage, scale: number): Promise<ImageData> {
  const canvas = await rasterizeSvg(picture, scale)
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('the image is too large for this browser.')
  return context.getImageData(0, 0, canvas.width, canvas.height)
}

/** A picture of this size is sharp on a projector and on paper. */
const SLIDE_PICTURE_px = { width: 2000, height: 1200 } as const

export const scaleForSlide = (picture: SvgImage): number => scaleToFit(picture, SLIDE_PICTURE_px).width / picture.width

export async function rasterizeForSlide(picture: SvgImage): Promise<PaletteImage> {
  return createLargePaletteImage(await readSvgPixels(picture, scaleForSlide(picture)))
}

/** Converts an SVG image to a PNG image with twice the width and height. */
export async function encodePng(picture: SvgImage): Promise<Blob> {
  const canvas = await rasterizeSvg(picture, 2)
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'))
  if (blob === null) throw new Error('the image is too large for this browser.')
  return blob
}
