import { fromBase64, toBase64 } from '@exodus/bytes/base64.js'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { compressRows, createFaithfulPaletteImage, type PaletteImage } from '../export/paletteImage.ts'
import { wrapInPng } from '../export/png.ts'

/** The picture of a page, in a form that a PDF file can hold unchanged. */
export interface PagePicture extends ElementSize {
  /** `png` has the compressed rows of a PNG file, and `jpeg` a whole JPEG file. */
  readonly format: 'png' | 'jpeg'
  readonly bytes: Uint8Array
  /** Without a palette, the rows hold RGB values. */
  readonly palette?: Uint8Array
}

/** A larger lossless picture usually has a photograph. Without JPEG, 200 such pages would need 500 MB. */
const MAX_LOSSLESS_bytes = 450_000
const JPEG_QUALITY = 0.9

/** Each row starts with a zero byte, which means no PNG filter. A filter would make a page of text larger. */
function toRgbRows({ data, width, height }: ImageData): Uint8Array<ArrayBuffer> {
  const rows = new Uint8Array((3 * width + 1) * height)
  for (let y = 0, from = 0, to = 1; y < height; y++, to++)
    for (let x = 0; x < width; x++, from += 4, to += 3) {
      rows[to] = data[from] ?? 0
      rows[to + 1] = data[from + 1] ?? 0
      rows[to + 2] = data[from + 2] ?? 0
    }
  return rows
}

export const toPagePicture = ({ compressedRows, ...image }: PaletteImage): PagePicture => ({
  ...image,
  format: 'png',
  bytes: compressedRows,
})

/** @param pixels the pixels of `canvas`. */
export async function compressPage(canvas: HTMLCanvasElement, pixels: ImageData): Promise<PagePicture> {
  const withPalette = await createFaithfulPaletteImage(pixels)
  if (withPalette) return toPagePicture(withPalette)
  const size = { width: pixels.width, height: pixels.height }
  const lossless: PagePicture = { ...size, format: 'png', bytes: await compressRows(toRgbRows(pixels)) }
  if (lossless.bytes.length <= MAX_LOSSLESS_bytes) return lossless
  const jpeg = fromBase64(canvas.toDataURL('image/jpeg', JPEG_QUALITY).split(',')[1] ?? '')
  return jpeg.length < lossless.bytes.length ? { ...size, format: 'jpeg', bytes: jpeg } : lossless
}

export function formatPictureUrl({ format, bytes, ...image }: PagePicture): string {
  const file = format === 'png' ? wrapInPng({ ...image, compressedRows: bytes }) : bytes
  return `data:image/${format};base64,${toBase64(file)}`
}
