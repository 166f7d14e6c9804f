import { fromBase64, toBase64 } from '@exodus/bytes/base64.js'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { wrapInPng } from '../export/png.ts'

/** The picture of a page, in a form that a PDF file can hold unchanged. */
export interface PagePicture extends ElementSize {
  /** `png` has the compressed RGB rows of a PNG file, and `jpeg` a whole JPEG file. */
  readonly format: 'png' | 'jpeg'
  readonly bytes: Uint8Array
}

/** A larger lossless picture usually has a photograph. Without JPEG, 200 such pages would need 500 MB. */
const MAX_LOSSLESS_bytes = 450_000
const JPEG_QUALITY = 0.9
/** With this PNG filter, a row holds its difference from the row above. */
const FILTER_UP = 2

function toFilteredRows({ data, width, height }: ImageData): Uint8Array<ArrayBuffer> {
  const rows = new Uint8Array((3 * width + 1) * height)
  const pixels = new Int32Array(data.buffer, data.byteOffset, width * height)
  for (let y = 0, pixel = 0, to = 0; y < height; y++) {
    rows[to++] = FILTER_UP
    for (let x = 0; x < width; x++, pixel++, to += 3) {
      const color = pixels[pixel] ?? 0
      const above = y === 0 ? 0 : (pixels[pixel - width] ?? 0)
      if (color === above) continue
      for (let i = 0; i < 3; i++) rows[to + i] = (color >> (8 * i)) - (above >> (8 * i))
    }
  }
  return rows
}

/** @param pixels the pixels of `canvas`. */
export async function compressPage(canvas: HTMLCanvasElement, pixels: ImageData): Promise<PagePicture> {
  const size = { width: pixels.width, height: pixels.height }
  const compressed = new Response(toFilteredRows(pixels)).body?.pipeThrough(new CompressionStream('deflate'))
  const lossless: PagePicture = { ...size, format: 'png', bytes: await new Response(compressed).bytes() }
  if (lossless.bytes.length <= MAX_LOSSLESS_bytes) return lossless
  const jpeg = fromBase64(canvas.toDataURL('image/jpeg', JPEG_QUALITY).split(',')[1] ?? '')
  return jpeg.length < lossless.bytes.length ? { ...size, format: 'jpeg', bytes: jpeg } : lossless
}

export function formatPictureUrl({ format, bytes, width, height }: PagePicture): string {
  const file = format === 'png' ? wrapInPng({ width, height, compressedRows: bytes }) : bytes
  return `data:image/${format};base64,${toBase64(file)}`
}
